models: ../../../../examples/order.bpmn
tests:
  - name: An order that nobody ships
    clock: 2026-05-06T07:08:09Z
    workers: {check-stock: {complete: {inStock: true}}}
    steps:
      - start: order
        variables: {orderId: A-1}
      - expect: {state: completed}
