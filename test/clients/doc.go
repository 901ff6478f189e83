// Package clients runs unmodified public Camunda 8 clients against the server: JavaScript, Java and Python over REST,
// and those and Go over gRPC, without authentication, with passwords and with OIDC tokens.
//
// Each client program runs a scenario on testdata/parcel.bpmn and must print "all steps passed". A test is skipped if
// its runtime is not installed. The JavaScript client, whose response validation is the strictest, also calls every
// operation. `make models` compares our model validation with that of the Java client.
//
// The tests need the build tag "integration".
package clients
