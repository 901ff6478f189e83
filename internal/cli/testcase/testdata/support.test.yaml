# Mocks for ad-hoc sub-process workers and task listeners.
models: ../../../../tuttitest/testdata/support.bpmn
workers:
  search: {complete: {found: page 7}}
  archive: complete
tests:
  - name: A question that an agent passes on to somebody
    workers:
      decide: [{activate: {search: {words: invoice}, reply: }}, finish]
      roster: [{deny: on holiday}, {correct: {assignee: bo, priority: 80}}]
      proofread: [{deny: that helps nobody}, complete]
    steps:
      - start: support
      - assign: reply
        assignee: ann
        denied: holiday
      - assign: reply
        assignee: ann
      - expect: {task: {elementId: reply, assignee: bo, priority: 80}}
      - complete: reply
        variables: {text: No idea.}
        denied: helps nobody
      - complete: reply
        variables: {text: See page 7.}
      - expect: {state: completed, jobs: {decide: 2, proofread: 2}}
  - name: An agent that leaves it to somebody
    workers:
      decide: {activate: reply}
    steps:
      - start: support
      - expect: {active: [agent, reply]}
  - name: An agent that asks two at once, and takes the first answer
    workers:
      decide: [{activate: {search: , reply: }}, {finish: at once}]
    steps:
      - start: support
      - expect: {state: completed, terminated: reply, variables: {findings: [page 7]}}
