package console

import "net/http"

// Facts is what the application has to know of its server before it shows anything.
type Facts struct {
	Version    string `json:"version"`
	Data       string `json:"data"` // the folder; empty: in memory
	Partitions int    `json:"partitions"`
	Rehearsals bool   `json:"simulations"` // drafts can play in a cluster of their own
	Free       uint64 `json:"free"`        // bytes that the folder's disk has left
	Full       bool   `json:"full"`        // that is too little for new work
}

func (c *Console) facts(w http.ResponseWriter, _ *http.Request) {
	facts := c.o.Facts
	facts.Rehearsals = c.o.Stage != nil
	if c.o.Room != nil {
		facts.Free, facts.Full = c.o.Room()
	}
	answer(w, facts)
}
