# Gossip (Demers and others 1987): direct mail, push, pull, push-pull and rumor mongering.
dialect: gossip
title: Gossip
strip: none
capabilities:
  rumors: {tells: Push, asks: Pull, answers: Answer, mails: Mail}
stages:
  - {state: ignorant}
  - {state: knows, stored: true, look: probing, enters: [{event: learn}]}
  - {state: silent, word: "knows, but is silent", stored: true, look: done, enters: [{event: retire}]}
# Susceptible, infective, removed (Demers and others 1987, §1.4), in the words of that paper for rumors.
machine:
  # Whoever gets mail tells nobody.
  - when: learning
    setting: strategy=direct-mail
    tells: news
    stored: true
    states:
      - {state: ignorant, look: plain}
      - state: informed
        look: ruling
        enters:
          - {event: learn, from: informed, stays: true}
          - {event: learn, after: receive, cause: gets the mail}
          - {event: learn, cause: has the news}
  - when: learning
    tells: news
    stored: true
    states:
      - {state: ignorant, look: plain}
      - state: infective
        look: ruling
        enters:
          - {event: learn, from: infective, stays: true}
          - {event: learn, from: removed, cause: hears a newer version}
          - {event: learn, after: receive, cause: hears the rumor}
          - {event: learn, cause: has the news}
      - state: removed
        look: done
        enters: [{event: retire, cause: loses interest}]
    ways:
      - {from: ignorant, to: infective, cause: hears the rumor}
      - {from: infective, to: removed, cause: loses interest}
