// The lock that many articles teach: one key, put by a transaction, on a lease that is kept alive.
// Like theirs, it works on when the renewals stop. Cut it off for longer than its lease, and it fails.
package lock

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const key = "/jobs/invoice"

var work = flag.Duration("hold", 10*time.Second, "how long the lock is held")

func TestLockIsHeldForTheWholeWork(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	endpoints := cmp.Or(os.Getenv("ETCD_ENDPOINTS"), "127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379")
	client, err := clientv3.New(clientv3.Config{Endpoints: strings.Split(endpoints, ",")})
	must(err)
	defer client.Close()
	ctx, cancel := context.WithTimeout(t.Context(), *work+time.Minute)
	defer cancel()

	lease, err := client.Grant(ctx, 5)
	must(err)
	defer client.Revoke(ctx, lease.ID)
	renewals, err := client.KeepAlive(ctx, lease.ID)
	must(err)
	go func() {
		for renewal := range renewals {
			fmt.Printf("renewed for %d s, in term %d\n", renewal.TTL, renewal.RaftTerm)
		}
	}()

	taken, err := client.Txn(ctx).
		If(clientv3.Compare(clientv3.CreateRevision(key), "=", 0)).
		Then(clientv3.OpPut(key, fmt.Sprint("process ", os.Getpid()), clientv3.WithLease(lease.ID))).
		Else(clientv3.OpGet(key)).
		Commit()
	must(err)
	if !taken.Succeeded {
		t.Skipf("%s has the lock", taken.Responses[0].GetResponseRange().Kvs[0].Value)
	}

	fmt.Println("I have the lock")
	time.Sleep(*work)

	after, err := client.Get(ctx, key)
	must(err)
	if after.Count == 0 || after.Kvs[0].CreateRevision != taken.Header.Revision {
		t.Fatal("the lock was gone before the work was reported")
	}
}
