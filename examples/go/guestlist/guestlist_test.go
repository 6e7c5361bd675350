package guestlist

import (
	"bufio"
	"context"
	"log"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

var writers = map[string]Writer{"buggy": Buggy, "fixed": Fixed}

func TestBuggy(t *testing.T) { addTwoGuests(t, "buggy") }
func TestFixed(t *testing.T) { addTwoGuests(t, "fixed") }

// With GUEST_WRITER set, the test binary is a worker that adds its own process name to the list.
func TestMain(m *testing.M) {
	if write, isWorker := writers[os.Getenv("GUEST_WRITER")]; isWorker {
		retry(func(ctx context.Context, etcd *clientv3.Client) error { return Add(ctx, etcd, os.Args[0], write) })
		return
	}
	m.Run()
}

func addTwoGuests(t *testing.T, writer string) {
	if os.Getenv("ETCD_ENDPOINTS") == "" {
		t.Skip("ETCD_ENDPOINTS is not set")
	}
	var workers []*exec.Cmd
	for _, name := range []string{"alice", "bob"} {
		worker := exec.Command(os.Args[0])
		// Lockstep names a client after its process.
		worker.Args[0] = name
		worker.Env = append(os.Environ(), "GUEST_WRITER="+writer)
		output, err := worker.StdoutPipe()
		if err == nil {
			err = worker.Start()
		}
		if err != nil {
			t.Fatal(err)
		}
		workers = append(workers, worker)
		// The next worker starts when this one has the lock, so every run has the same order.
		bufio.NewScanner(output).Scan()
	}
	for _, worker := range workers {
		if err := worker.Wait(); err != nil {
			t.Error(err)
		}
	}

	var guests string
	retry(func(ctx context.Context, etcd *clientv3.Client) (err error) {
		guests, err = Read(ctx, etcd)
		return err
	})
	if guests != "alice;bob;" && guests != "bob;alice;" {
		t.Fatalf("expected alice and bob, but the list is %q", guests)
	}
}

// retry connects to etcd, and repeats the attempt until it succeeds.
func retry(attempt func(context.Context, *clientv3.Client) error) {
	etcd, err := clientv3.New(clientv3.Config{Endpoints: strings.Split(os.Getenv("ETCD_ENDPOINTS"), ",")})
	if err != nil {
		log.Fatal(err)
	}
	defer etcd.Close()
	for {
		ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
		err := attempt(ctx, etcd)
		cancel()
		if err == nil {
			return
		}
		time.Sleep(100 * time.Millisecond)
	}
}
