//go:build integration

package pgtest

import "testing"

func TestDatabasesAreSeparate(t *testing.T) {
	for range 2 {
		if err := execute(URL(t), "CREATE TABLE example ()"); err != nil {
			t.Fatal(err)
		}
	}
}

func TestDataSurvivesKill(t *testing.T) {
	server := Start(t)
	if err := execute(server.URL(), "CREATE TABLE example ()"); err != nil {
		t.Fatal(err)
	}
	server.Kill()
	if execute(server.URL(), "SELECT 1") == nil {
		t.Fatal("the killed server still responds")
	}
	server.Restart()
	if err := execute(server.URL(), "SELECT FROM example"); err != nil {
		t.Fatal(err)
	}
}
