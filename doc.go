// Package tutti embeds the Tutti workflow engine in a Go program. A [Cluster] executes BPMN processes, DMN decisions
// and user tasks, and serves the Orchestration Cluster REST API v2 and the web console. The tutti server is built on
// it.
//
//	cluster, err := tutti.Open(tutti.Options{})
//	if err != nil {
//		return err
//	}
//	defer cluster.Close(ctx)
//	http.ListenAndServe("127.0.0.1:8080", cluster.Handler())
//
// By default all data is kept in memory, which suits tests. Set Options.Data to store it in a directory; every
// acknowledged command then survives a crash. Only one process can open a data directory at a time.
//
// The package does not listen on ports, read environment variables or install signal handlers. Use package client to
// call the API, and package tuttitest to test process models.
package tutti
