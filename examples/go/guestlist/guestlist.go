// Package guestlist adds names to a list in etcd, under a lock. It has a buggy and a fixed way to write the list.
package guestlist

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	lockKey = "/guests/lock"
	listKey = "/guests/list"
)

// A Writer stores the list. The lease is the one on which the caller took the lock.
type Writer func(ctx context.Context, etcd *clientv3.Client, lease clientv3.LeaseID, guests string) error

// Buggy assumes that the caller still has the lock, although the lease may have expired since the list was read.
func Buggy(ctx context.Context, etcd *clientv3.Client, _ clientv3.LeaseID, guests string) error {
	_, err := etcd.Put(ctx, listKey, guests)
	return err
}

// Fixed has etcd apply the write only if the lock is still on the caller's lease.
func Fixed(ctx context.Context, etcd *clientv3.Client, lease clientv3.LeaseID, guests string) error {
	reply, err := etcd.Txn(ctx).
		If(clientv3.Compare(clientv3.LeaseValue(lockKey), "=", lease)).
		Then(clientv3.OpPut(listKey, guests)).
		Commit()
	if err == nil && !reply.Succeeded {
		return errors.New("the lock was lost")
	}
	return err
}

// Add makes one attempt to add the name. It is safe to call again after an error.
func Add(ctx context.Context, etcd *clientv3.Client, name string, write Writer) error {
	// The work takes milliseconds, so the lease is not renewed.
	lease, err := etcd.Grant(ctx, 2)
	if err != nil {
		return err
	}
	// Revoking the lease deletes the lock's key. If the request fails, the lease expires by itself.
	defer etcd.Revoke(ctx, lease.ID)
	if err := acquire(ctx, etcd, name, lease.ID); err != nil {
		return err
	}
	fmt.Println(name, "has the lock")

	guests, err := Read(ctx, etcd)
	if err != nil || strings.Contains(guests, name+";") {
		return err
	}
	return write(ctx, etcd, lease.ID, guests+name+";")
}

// Read returns the list, in which each name ends with a semicolon.
func Read(ctx context.Context, etcd *clientv3.Client) (string, error) {
	reply, err := etcd.Get(ctx, listKey)
	if err != nil || reply.Count == 0 {
		return "", err
	}
	return string(reply.Kvs[0].Value), nil
}

func acquire(ctx context.Context, etcd *clientv3.Client, name string, lease clientv3.LeaseID) error {
	for {
		reply, err := etcd.Txn(ctx).
			If(clientv3.Compare(clientv3.CreateRevision(lockKey), "=", 0)).
			Then(clientv3.OpPut(lockKey, name, clientv3.WithLease(lease))).
			Commit()
		if err != nil || reply.Succeeded {
			return err
		}
		time.Sleep(100 * time.Millisecond)
	}
}
