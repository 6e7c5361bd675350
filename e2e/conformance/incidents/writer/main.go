// Command writer is the steady writer for a real etcd. It starts ten puts a second with clientv3's defaults, and prints
// when each one ended, in Unix milliseconds, and whether it failed. Its arguments are the endpoints.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	client, err := clientv3.New(clientv3.Config{Endpoints: os.Args[1:]})
	if err != nil {
		log.Fatal(err)
	}
	for range time.Tick(100 * time.Millisecond) {
		go func() {
			ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
			defer cancel()
			_, err := client.Put(ctx, "/steady-writer", "x")
			fmt.Println(time.Now().UnixMilli(), err != nil)
		}()
	}
}
