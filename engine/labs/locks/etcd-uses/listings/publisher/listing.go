// Publishes one version of a configuration after another.
package listing

import (
	"context"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// What the application brings.
var (
	ctx context.Context
	cli *clientv3.Client
	prefix string
	period time.Duration
	versions []string
)

func run() error {
	//@ [show]
	// each call has a context of 10 s, a renewal one of 1 s
	for _, version := range versions {
		cli.Put(ctx, prefix+"config", version) //@ put
		time.Sleep(period) //@ pause
	}
	//@ [hide]
	return nil
}
