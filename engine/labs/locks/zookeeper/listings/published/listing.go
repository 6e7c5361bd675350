// ZooKeeper's lock as an article has it, with its mistakes.
package listing

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/go-zookeeper/zk"
)

// What the application brings.
var (
	conn *zk.Conn
	acl []zk.ACL
	lock string
	me string
	limit context.Context // ends the wait for the lock
	job <-chan string
	resource interface{ Write(item string, token ...int64) }
	expired func() error // stops the work
)

func run() error {
	//@ [show]
	path := "/locks/" + lock + "_lock_" //@ begin !no-guid
	conn.Create("/locks", nil, 0, acl) // zk.ErrNodeExists is fine //@ root
	var mine string
	for mine == "" {
		var err error
		mine, err = conn.Create(path, []byte(me), zk.FlagEphemeralSequential, acl) //@ create
		if err == zk.ErrSessionExpired { return expired() }
	}
	names, _, err := conn.Children("/locks") //@ children
	if err != nil { return err }
	queue := queueOf(names, byNumber)
	place := slices.Index(queue, mine)
	if place < 0 { return expired() }
	if place > 0 {
		var latch chan bool // nil: an event is dropped
		if found, _, events, _ := conn.ExistsW(queue[place-1]); found { //@ look !gone-is-mine
			go func() { <-events; if latch != nil { close(latch) } }()
			latch = make(chan bool) //@ listen !latch-too-late
			select { case <-latch: case <-limit.Done(): } //@ await !timeout-counts-as-success
			latch = nil // it is mine in any case //@ unlisten !any-event-is-mine
		}
	}
	for item := range job { // the lock is mine //@ work
		// nothing is checked before a write //@ check
		resource.Write(item, numberOf(mine)) //@ write
	}
	conn.Delete(mine, -1) //@ delete
	conn.Close() //@ close
	// expired(): my node is gone; stop the work //@ expired
	//@ [hide]
	return nil
}

// queueOf is the paths of this lock's nodes, ordered by their digits.
func queueOf(names []string, order func(a, b string) int) (queue []string) {
	for _, child := range names {
		if strings.HasPrefix(child, lock+"_lock_") { queue = append(queue, "/locks/"+child) }
	}
	slices.SortFunc(queue, func(a, b string) int { return order(digitsOf(a), digitsOf(b)) })
	return queue
}

// byNumber holds when the counter wraps round.
func byNumber(a, b string) int { return int(int32(numberOf(a) - numberOf(b))) }

func numberOf(node string) int64 {
	number, _ := strconv.ParseInt(digitsOf(node), 10, 64)
	return number
}

func digitsOf(node string) string { return node[strings.LastIndex(node, "_")+1:] }
