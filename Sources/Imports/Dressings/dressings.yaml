# What the tools that collect, keep and show logs put round every line. All importers and mapping files share this list: a line is tried
# as it stands first, then without what stands here, up to three times. A group or field `node` names the node where the log itself does
# not say what it is called.
prefixes:
  - '^(?<node>[A-Za-z0-9][\w.-]*) +\| *'                                                             # docker compose
  - '^\w{3} +\d+ \d\d:\d\d:\d\d(?:\.\d+)? (?<node>[\w.-]+) [\w./-]+(?:\[\d+\])?: '                   # journald, syslog
  - '^\d{4}-\d\d-\d\dT[\d:.,]+(?:Z|[+-]\d\d:?\d\d)? (?<node>[\w.-]+) [\w./-]+(?:\[\d+\])?: '         # journald -o short-iso, rsyslog
  - '^\w{3} \d{4}-\d\d-\d\d [\d:.]+ [\w+-]+ (?<node>[\w.-]+) [\w./@-]+(?:\[\d+\])?: '                # journald -o short-full, with-unit
  - '^(?:\[[ \d.<>]+\]|\d+\.\d+) (?<node>[\w.-]+) [\w./@-]+(?:\[\d+\])?: '                           # -o short-monotonic, -delta, -unix
  - '^ *MESSAGE='                                                                                    # journald -o verbose, export
  - "^(?:data: |\x1E)"                                                                               # journald -o json-sse, json-seq
  - '^\d{4}-\S+ \{[^}]*?\b(?:pod|instance|host|node)="(?<node>[^"]+)"[^}]*\} +'                      # logcli
  - '^\d{4}-\S+\t\S+\t'                                                                              # Fluentd's files
  - '^<\d+>1 \S+ (?<node>[\w.-]+) \S+ \S+ \S+ (?:-|\[[^\]]*\]) '                                     # syslog by RFC 5424
  - '^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d) (?:stdout|stderr) [FP] '                            # container runtimes
  - '^\[pod/(?<node>[\w.-]+)/[\w.-]+\] '                                                             # kubectl logs --prefix
  - '^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d) '                                                   # docker logs -t, kubectl logs --timestamps
  - '^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d) (?<node>[\w./-]+) '                                 # aws logs tail
  - '^(?:[\w.-]+ )?(?<node>[\w.-]+) (?:\+ |- |› )?\w[\w.-]* '                                        # stern
  - '^(?<node>[\w.]*[\d-][\w.-]*) \w[\w.-]* '                                                        # stern, before a line that begins with a day

# JSON objects with the line in a field; a table in that field is the line itself.
envelopes:
  - {line: MESSAGE, node: _HOSTNAME}                                                        # journald -o json
  - {line: log, node: [kubernetes.pod_name, kubernetes.host, host]}                         # docker's json-file, Fluentd
  - {line: _source.message, node: [_source.kubernetes.pod.name, _source.host.name]}         # Elasticsearch
  - {line: line, node: [labels.pod, fields.pod, labels.instance, labels.host, fields.host]} # Loki: logcli, Grafana
  - {line: textPayload, node: [resource.labels.pod_name, resource.labels.instance_id]}      # Google Cloud
  - {line: jsonPayload, node: [resource.labels.pod_name, resource.labels.instance_id]}
  - {line: '@message', node: '@logStream'}                                                  # CloudWatch
  - {line: message, node: [podName, kubernetes.pod.name, kubernetes.pod_name, host.name, host, logStreamName]} # stern, Filebeat, exports
  - {line: _raw, node: host}                                                                # Splunk

# Documents that hold their lines as elements of lists. Each gets the fields of the objects round it; a field that names an entry of a
# table there is replaced by it.
nested:
  - {path: 'resourceSpans[].scopeSpans[].spans[]'}                    # OpenTelemetry
  - {path: 'resourceSpans[].instrumentationLibrarySpans[].spans[]'}   # before version 0.15 of its protocol
  - {path: 'data[].spans[]', entry: 'processID: processes'}           # Jaeger
  - {path: 'events[]'}                                                # aws logs get-log-events, filter-log-events
  - {path: 'hits.hits[]'}                                             # what a search of Elasticsearch answers
