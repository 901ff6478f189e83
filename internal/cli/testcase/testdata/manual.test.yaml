# Without mock workers, the test's steps complete the jobs.
models: [../../../../tuttitest/testdata/order.bpmn, ../../../../client/testdata/discount.dmn]
tests:
  - name: A payment that is tried twice
    steps:
      - start: order
        variables: {orderId: A-22, amount: 50}
      - fail: charge
        errorMessage: a first try
      - complete: charge
        variables: {paid: true}
      - expect: {incident: ship} # as there is no process to call
  - name: A payment that is declined
    steps:
      - start: order
        variables: {orderId: A-23, amount: 50}
      - throw: charge
        errorCode: declined
      - expect: {state: completed, path: unpaid}
  - name: The discount by itself
    steps:
      - decide: discount
        variables: {total: 250}
        result: 10
        matchedRules: [1]
