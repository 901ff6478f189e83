models: [models/secret.bpmn]

workers: {call: {complete: {}}}

tests:
  - name: A job waits for its secret
    steps:
      - start: login
      - expect: {incident: {elementId: call, errorType: SECRET_RESOLUTION_ERROR}}
      - secret: TOKEN
        value: test
      - resolve: call
      - expect: completed

  - name: The secrets of an earlier test are gone
    steps:
      - start: login
      - expect: {incident: {elementId: call, errorType: SECRET_RESOLUTION_ERROR}}
