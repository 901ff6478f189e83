# Every step and every expectation once. The process is the one that package tuttitest is tested with.
models: [../../../../tuttitest/testdata/order.bpmn]

workers: {charge: {complete: {paid: true}}}
decisions: {discount: = if amount > 100 then 0.1 else 0}
processes: {shipping: {complete: {carrier: bike}}}

tests:
  - name: A small order
    steps:
      - start: order
        variables: {orderId: A-17, amount: 50, since: 2026-01-01}
        tags: [web]
      - expect:
          state: active
          active: parcel
          variables: {paid: true, carrier: bike, since: "2026-01-01"}
          noVariables: toPay
          message: {name: parcel arrived, correlationKey: A-17}
          decisions: {discount: 0}
          jobs: {charge: 1}
          incident: none
      - publish: parcel arrived
        correlationKey: A-17
        variables: {signedBy: Kim}
      - expect: {state: completed, path: [charge, ship, delivered], never: [approve, unpaid], variables: {signedBy: Kim}}
      - expect: completed
        process: shipping

  - name: A large order is approved, as long as that does not take too long
    clock: 2026-03-02T09:00:00Z
    steps:
      - start: order
        variables: {orderId: A-18, amount: 5000}
      - expect:
          active: approve
          task: {elementId: approve, state: created, name: Approve the order, candidateGroups: [sales, finance], candidateUsers: kim, priority: 70,
                 dueDate: 2026-03-04T09:00:00Z, followUpDate: 2026-03-03T09:00:00Z}
      - assign: approve
        assignee: kim
      - expect: {task: {elementId: approve, assignee: kim}}
      - advance: 47h
      - expect: {active: approve}
      - advance: PT1H
      - expect: {state: completed, terminated: approve, path: [late, cancelled], task: {elementId: approve, state: canceled}}

  - name: An order that is approved, and of which somebody thinks better
    steps:
      - start: order
        variables: {orderId: A-19, amount: 5000}
      - complete: approve
        variables: {approved: true}
      - set: {carrier: truck}
      - expect: {active: parcel, variables: {approved: true, carrier: truck}}
      - cancel: order
      - expect: {state: terminated}

  - name: A payment that fails, and then is declined
    workers:
      charge: [{fail: no answer}, {incident: still no answer}, {throw: declined}]
    steps:
      - start: order
        variables: {orderId: A-20, amount: 50}
      - expect: {active: charge, incident: {elementId: charge, errorType: JOB_NO_RETRIES, errorMessage: still no answer}}
      - resolve: charge
      - expect: {state: completed, path: [refused, unpaid], terminated: charge}

  - name: A parcel that arrives before its order waits for it
    steps:
      - publish: parcel arrived
        correlationKey: A-21
        timeToLive: 1h
      - signal: closing time
      - start: order
        variables: {orderId: A-21, amount: 50}
      - expect: {state: completed}
