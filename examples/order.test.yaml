# Run it with: tutti test
models: order.bpmn

workers:
  check-stock: {complete: {inStock: true}}
  ship-order: complete
  tell-customer: complete

tests:
  - name: An order that is in stock is shipped
    steps:
      - start: order
        variables: {orderId: A-1, items: [{name: lamp, quantity: 2}]}
      - expect:
          state: completed
          path: [check-stock, ship-order, order-shipped]
          never: tell-customer
          jobs: {ship-order: 1}

  - name: The customer is notified when an item is out of stock
    workers:
      check-stock: {complete: {inStock: false}}
    steps:
      - start: order
        variables: {orderId: A-2}
      - expect:
          state: completed
          path: [check-stock, tell-customer, order-declined]

  - name: A failing stock check is retried and then raises an incident
    workers:
      check-stock: [{fail: no answer}, {fail: no answer}, {fail: still no answer}, {complete: {inStock: true}}]
    steps:
      - start: order
        variables: {orderId: A-3}
      - expect:
          active: check-stock
          incident: {elementId: check-stock, errorMessage: still no answer}
      - resolve: check-stock
      - expect: {state: completed, incident: none}
