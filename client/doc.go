// Package client is a Go client for the Orchestration Cluster REST API v2 of Tutti and Camunda 8.10. It depends only on
// the standard library.
//
//	c, err := client.New() // reads the address and credentials from the environment
//	if err != nil {
//		return err
//	}
//	defer c.Close()
//
//	order, err := c.Start(ctx, "order", map[string]any{"orderId": "A-17"})
//
// Common tasks have shortcuts: [Client.DeployFiles], [Client.Start], [Client.StartAndWait], [Client.Publish],
// [Client.Correlate], [Client.OpenTasks], [Client.Assign], [Client.CompleteTask], [Client.Variables],
// [Client.SetVariables], [Client.Evaluate], [Client.Resolve] and [Client.Cancel].
//
// # Operations
//
// Every API operation is a method of [Client]. Keys have distinct types, such as [JobKey] and [UserTaskKey]. Optional
// fields are omitted when zero. Where zero differs from absent, the field is an [Opt] or a [Nullable]. Union types are
// sealed interfaces. Variables and other free-form JSON use [Object] and [Value]; create them with [Vars] and
// [ValueOf].
//
// Searches take typed filters:
//
//	client.UserTaskFilter{State: client.In(client.UserTaskCreated), CandidateGroup: client.Eq("sales")}
//
// Each Search method has an All counterpart that iterates over every page. [Eventually] polls an eventually consistent
// cluster.
//
// # Errors
//
// Each operation has an error type with a predicate for every documented status. errors.As finds that type or the
// [APIError] in it. errors.Is matches sentinels such as [ErrNotFound] and [ErrConflict].
//
//	var e *client.UpdateUserTaskError
//	switch {
//	case errors.As(err, &e) && e.IsNotFound():
//		// The task no longer exists.
//	case errors.Is(err, client.ErrBackpressure):
//		// The cluster was still overloaded after the last retry.
//	}
//
// Other failures are an [UnexpectedStatusError], [UnexpectedResponseError], [TransportError] or [RequestError].
//
// # Retries and backpressure
//
// Reads, and commands that were certainly not executed, are retried with backoff; see [Retry]. The client lowers its
// concurrency while the cluster is overloaded; see [Backpressure]. Redirects are returned as errors.
//
// # Job workers
//
// [Client.NewWorker] creates a worker that activates jobs, runs a [Handler] for each and reports the outcome. [Typed]
// creates a handler with typed variables.
//
// # Observability
//
// Use [WithLogger] for logs and [Hooks] for instrumentation. Package clientotel provides OpenTelemetry hooks.
//
// # Configuration
//
// An [Option] overrides the environment, and [WithoutEnvironment] ignores it. Empty variables count as unset. Durations
// are in milliseconds unless the name says seconds.
//
//	CAMUNDA_REST_ADDRESS                       http://127.0.0.1:8080; the /v2 suffix is optional
//	CAMUNDA_DEFAULT_TENANT_ID                  the default tenant
//	CAMUNDA_AUTH_STRATEGY                      NONE, BASIC or OAUTH; inferred from the credentials by default
//	CAMUNDA_BASIC_AUTH_USERNAME, CAMUNDA_BASIC_AUTH_PASSWORD
//	CAMUNDA_CLIENT_ID, CAMUNDA_CLIENT_SECRET, CAMUNDA_OAUTH_URL, CAMUNDA_TOKEN_AUDIENCE, CAMUNDA_OAUTH_SCOPE,
//	CAMUNDA_OAUTH_GRANT_TYPE, CAMUNDA_OAUTH_CACHE_DIR, CAMUNDA_OAUTH_TIMEOUT_MS, CAMUNDA_OAUTH_RETRY_MAX,
//	CAMUNDA_OAUTH_RETRY_BASE_DELAY_MS          see OAuthConfig
//	CAMUNDA_MTLS_CERT_PATH, CAMUNDA_MTLS_KEY_PATH, CAMUNDA_MTLS_CA_PATH, CAMUNDA_MTLS_CERT, CAMUNDA_MTLS_KEY,
//	CAMUNDA_MTLS_CA, CAMUNDA_MTLS_KEY_PASSPHRASE
//	                                           see MTLS; inline PEM overrides a path
//	CAMUNDA_SDK_HTTP_RETRY_MAX_ATTEMPTS, CAMUNDA_SDK_HTTP_RETRY_BASE_DELAY_MS, CAMUNDA_SDK_HTTP_RETRY_MAX_DELAY_MS
//	                                           see Retry
//	CAMUNDA_SDK_BACKPRESSURE_PROFILE           BALANCED, CONSERVATIVE, AGGRESSIVE, LEGACY or STRICT: see Backpressure
//	CAMUNDA_SDK_EVENTUAL_POLL_DEFAULT_MS       the polling interval of Eventually
//	CAMUNDA_SDK_LOG_LEVEL                      SILENT, ERROR, WARN (the default), INFO, DEBUG or TRACE
//	CAMUNDA_WORKER_NAME, CAMUNDA_WORKER_MAX_CONCURRENT_JOBS, CAMUNDA_WORKER_TIMEOUT, CAMUNDA_WORKER_REQUEST_TIMEOUT,
//	CAMUNDA_WORKER_STARTUP_JITTER_MAX_SECONDS  see WorkerOption
//
// CAMUNDA_TENANT_ID, CAMUNDA_TOKEN_SCOPE, ZEEBE_REST_ADDRESS, ZEEBE_AUTHORIZATION_SERVER_URL, ZEEBE_CLIENT_ID,
// ZEEBE_CLIENT_SECRET and ZEEBE_TOKEN_AUDIENCE are read as fallbacks.
//
// # Resources
//
// The client caches only OAuth tokens. Its goroutines end with the call, worker or client that started them.
package client
