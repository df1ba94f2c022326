# Spans of tracing systems: OpenTelemetry (OTLP as JSON), Jaeger, Zipkin. Each is something that a service did for a while. A client's span
# and that of the server which serves it are a request and its answer; a producer's and a consumer's are one message.
name: tracing
title: spans of OpenTelemetry (OTLP JSON), Jaeger and Zipkin
system: traced services

dialect: {dialect: tracing, figures: [space-time, operations]}

framings:
  - {name: Zipkin, json: {time: timestamp, message: id}, time: epoch-us, requires: [traceId, localEndpoint]}
  - {name: OpenTelemetry, json: {time: startTimeUnixNano, message: spanId}, time: epoch-ns, requires: [traceId]}
  - {name: Jaeger, json: {time: startTime, message: spanID}, time: epoch-us, requires: [traceID]}

rules:
  - name: Zipkin
    match: .
    in: id
    node: '{localEndpoint.serviceName}'
    host: '{localEndpoint.ipv4, localEndpoint.ipv6}'
    emit:
      span:
        id: '{id}'
        parent: '{parentId}'
        name: "{name | or 'span'}"
        kind: '{kind | map CLIENT=client SERVER=server PRODUCER=producer CONSUMER=consumer}'
        spent: "{duration | or '0'}us"
        # The tag means a failure even where it is empty.
        ok: "{tags | find '(\"error\") *:' | then 'false'}"
  - name: OpenTelemetry
    match: .
    in: spanId
    node: "{resource | find '\"service\\.name\",\"value\":\\{\"stringValue\":\"([^\"]*)\"'}"
    host: "{resource | find '\"(?:host\\.name|service\\.instance\\.id)\",\"value\":\\{\"stringValue\":\"([^\"]*)\"'}"
    emit:
      span:
        id: '{spanId}'
        parent: '{parentSpanId}'
        name: "{name | or 'span'}"
        kind: '{kind | map 2=server 3=client 4=producer 5=consumer SPAN_KIND_SERVER=server SPAN_KIND_CLIENT=client SPAN_KIND_PRODUCER=producer SPAN_KIND_CONSUMER=consumer}'
        until: '{endTimeUnixNano}'
        ok: "{status | find '\"code\":\"?(2|STATUS_CODE_ERROR)' | then 'false'}"
  - name: Jaeger
    match: .
    in: spanID
    node: '{processID.serviceName}'
    host: "{processID.tags | find '\"hostname\"[^}]*\"value\":\"([^\"]*)\"'}"
    emit:
      span:
        id: '{spanID}'
        parent: "{references | find 'CHILD_OF\"[^}]*\"spanID\":\"([^\"]*)\"'}"
        name: "{operationName | or 'span'}"
        kind: "{tags | find '\"span\\.kind\"[^}]*\"value\":\"(\\w+)\"'}"
        spent: "{duration | or '0'}us"
        ok: "{tags | find '\"error\"[^}]*\"value\":\"?true' | then 'false'}"
