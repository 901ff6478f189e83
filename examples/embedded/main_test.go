package main

// The variables are printed in name order.
func Example() {
	main()
	// Output: The order ended with {"check-stock":"done","orderId":"A-17","ship-order":"done"}
}
