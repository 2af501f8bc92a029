package main

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"testing"
)

type fields map[string]any

func TestEveryOrderIsShipped(t *testing.T) {
	kafka := startCluster(t, "--topic", "orders,shipments")
	for version, send := range map[string]sendFunc{"faulty": faultySend, "fixed": fixedSend} {
		t.Run(version, func(t *testing.T) {
			kafka.call(t, "/reset", fields{})
			orders := []fields{{"value": "order-0"}, {"value": "order-1"}, {"value": "order-2"}}
			kafka.call(t, "/records/write", fields{"topic": "orders", "records": orders})
			kafka.call(t, "/rules/add", fields{"api": "Produce", "error": "NOT_ENOUGH_REPLICAS", "skip": 1, "times": 4})

			ctx, stop := context.WithCancel(context.Background())
			done := make(chan error)
			go func() { done <- run(ctx, kafka.BootstrapServers, send) }()
			defer func() { stop(); must(t, <-done) }()

			kafka.call(t, "/groups/wait-consumed", fields{"group": "shipping", "topic": "orders"})
			kafka.call(t, "/pipeline/check", fields{"input": "orders", "output": "shipments", "timeout_ms": 1000})
			kafka.call(t, "/rules/verify", fields{})
		})
	}
}

// The rest of this file is all that a language needs to use the test cluster.

type cluster struct {
	URL              string `json:"url"`
	BootstrapServers string `json:"bootstrap_servers"`
}

func startCluster(t *testing.T, options ...string) (kafka cluster) {
	command := exec.Command("seedlog", append([]string{"test-cluster", "--exit-on-eof"}, options...)...)
	command.Stderr = os.Stderr
	stdin, err := command.StdinPipe()
	must(t, err)
	stdout, err := command.StdoutPipe()
	must(t, err)
	must(t, command.Start())
	t.Cleanup(func() { stdin.Close(); must(t, command.Wait()) })
	must(t, json.NewDecoder(stdout).Decode(&kafka))
	return kafka
}

// call fails the test, with the report, if the operation fails.
func (kafka cluster) call(t *testing.T, path string, request fields) (result fields) {
	t.Helper()
	body, err := json.Marshal(request)
	must(t, err)
	response, err := http.Post(kafka.URL+path, "application/json", bytes.NewReader(body))
	must(t, err)
	defer response.Body.Close()
	must(t, json.NewDecoder(response.Body).Decode(&result))
	if failure := result["error"]; failure != nil && path != "/report" {
		t.Fatalf("%s\n%s", failure, kafka.call(t, "/report", fields{"failure": failure})["text"])
	}
	return result
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
