# docker build -f packaging/docker/Dockerfile -t worldline .
# docker run --rm -v "$PWD:/work" worldline run raft-lost-vote -o lost-vote.png
FROM swift:6.3-bookworm AS build
WORKDIR /source
COPY . .
RUN apt-get update && apt-get install -y --no-install-recommends make && make build && packaging/make-dist

FROM debian:12-slim
COPY --from=build /source/dist/*.deb /tmp/
RUN apt-get update && apt-get install -y --no-install-recommends /tmp/*.deb fonts-inter \
  && rm -rf /tmp/*.deb /var/lib/apt/lists/*
WORKDIR /work
ENTRYPOINT ["worldline"]
