// Package clients drives a freshly started server with public clients of the API in other languages, unmodified: the
// JavaScript SDK, the Java and the Python client over REST, and the clients for gRPC in Java, JavaScript, Python and Go. What it claims is what the README claims: programs written for those clients work.
//
// They do so on an open cluster, and on clusters that know them by a password or by the tokens of an identity provider.
//
// Each client goes through the same story (testdata/parcel.bpmn): deploy, start, a job that fails until its incident is
// resolved, a user task, a message, searches with filters and pages, a cancellation. The story's program prints one line a
// step and ends with "all steps passed"; anything else fails the test. Where a runtime is missing, that
// part says so and is skipped. Over gRPC the story is that of workers: twenty parcels, a job that fails, a refusal, a message. The JavaScript client also calls every operation once, as its checks of answers are the strictest.
//
// The Java client also brings the library that says whether a model is valid: `make models` compares its verdicts on many public models with ours, and
// runs those that we accept.
package clients
