// Measures go.etcd.io/raft under the workloads of ../core.ts ("core") and ../puts.ts ("puts"), and prints the result as JSON.
//
// The workload's parameters come from ../put-workload.ts as the second argument, so that both sides use the same ones.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"runtime"
	"slices"
	"time"
)

type workload struct {
	Members, Batch, ValueBytes      int
	SnapshotEntries, CatchUpEntries uint64
	WarmUpPuts, Samples, SamplePuts int
}

func main() {
	if len(os.Args) != 3 || (os.Args[1] != "core" && os.Args[1] != "puts") {
		fmt.Fprintln(os.Stderr, "usage: go-raft core|puts WORKLOAD_JSON")
		os.Exit(2)
	}
	var load workload
	must(json.Unmarshal([]byte(os.Args[2]), &load))
	runtime.GOMAXPROCS(1)
	withLog := os.Args[1] == "puts"

	for range 2 {
		newCluster(load, withLog).put(load.WarmUpPuts)
	}
	cluster := newCluster(load, withLog)
	rates := make([]float64, load.Samples)
	for i := range rates {
		start := time.Now()
		cluster.put(load.SamplePuts)
		rates[i] = float64(load.SamplePuts) / time.Since(start).Seconds()
	}
	slices.Sort(rates)
	must(json.NewEncoder(os.Stdout).Encode(map[string]any{
		"value": rates[len(rates)/2],
		"note":  fmt.Sprintf("%s; %d runs, %.0f to %.0f", runtime.Version(), len(rates), rates[0], rates[len(rates)-1]),
	}))
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
