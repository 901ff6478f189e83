package console

import "net/http"

// Info describes the server to the web application.
type Info struct {
	Version     string `json:"version"`
	Data        string `json:"data"` // data directory; empty if in memory
	Partitions  int    `json:"partitions"`
	Simulations bool   `json:"simulations"` // simulations are available
	Free        uint64 `json:"free"`        // free disk space in bytes
	Full        bool   `json:"full"`        // too little space to accept new work
}

func (c *Console) serveInfo(w http.ResponseWriter, _ *http.Request) {
	info := c.options.Info
	info.Simulations = c.options.OpenSimulation != nil
	if c.options.DiskSpace != nil {
		info.Free, info.Full = c.options.DiskSpace()
	}
	writeJSON(w, info)
}
