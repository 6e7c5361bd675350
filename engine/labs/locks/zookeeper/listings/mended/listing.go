// ZooKeeper's lock, corrected.
package listing

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/google/uuid"
)

// What the application brings.
var (
	conn *zk.Conn
	sessionEvents <-chan zk.Event // from zk.Connect
	acl []zk.ACL
	lock string
	me string
	limit context.Context // ends the wait for the lock
	keepsDeadline bool
	job <-chan string
	resource interface{ Write(item string, token ...int64) }
	giveUp func() error // clears up as the end of run does
	expired func() error // stops the work
	sessionTimeout time.Duration // as the server granted it
)

var disconnected, closed atomic.Bool
var deadline atomic.Pointer[time.Time]

func run() error {
	//@ [show]
	guid := uuid.NewString() //@ begin
	path := "/locks/" + guid + "-" + lock + "_lock_" //@ !guid
	go func() { //@ session-listen
		for e := range sessionEvents { //@ session-await
			if e.Type != zk.EventSession { continue }
			disconnected.Store(e.State != zk.StateHasSession) //@ !stop-on-disconnect
			if e.State == zk.StateExpired { expired() }
		}
		closed.Store(true) // Close ends the events
	}()
	if keepsDeadline { go keepDeadline() } //@ session-renewed
	conn.Create("/locks", nil, 0, acl) // zk.ErrNodeExists is fine //@ root
	var mine string
	for mine == "" {
		var err error
		mine, err = conn.Create(path, []byte(me), zk.FlagEphemeralSequential, acl) //@ create
		if err == zk.ErrSessionExpired { return expired() }
		if err != nil { mine = findByGuid(guid) } // among the children //@ find !by-guid
	}
	for {
		names, _, err := conn.Children("/locks") //@ children
		if err != nil { continue }
		queue := queueOf(names, byNumber)
		place := slices.Index(queue, mine)
		if place < 0 { return expired() }
		if place == 0 { break }
		// the channel is there before the answer //@ listen !listen-first
		_, _, events, err := conn.GetW(queue[place-1]) //@ look
		if err != nil { continue } // zk.ErrNoNode: it has gone
		select {
		case <-events: //@ await
		case <-limit.Done(): return giveUp() // and delete mine //@ give-up !timeout-read
		}
		// the channel is used up: look again //@ unlisten !read-again
	}
	for item := range job { // the lock is mine //@ work
		if disconnected.Load() || isPastDeadline() { return giveUp() } //@ check
		resource.Write(item, numberOf(mine)) //@ write
	}
	conn.Delete(mine, -1) //@ delete
	conn.Close() //@ close
	// expired(): my node is gone; stop the work //@ expired
	//@ [hide]
	return nil
}

func isPastDeadline() bool {
	end := deadline.Load()
	return keepsDeadline && (end == nil || time.Now().After(*end))
}

// keepDeadline sends pings of its own, because the library does not report its pings.
// An answer extends the session from its request. No error tells a closed handle from a lost connection:
// both are ErrConnectionClosed.
func keepDeadline() {
	for !closed.Load() {
		end := time.Now().Add(sessionTimeout)
		_, _, err := conn.Exists("/")
		if err == zk.ErrSessionExpired { return }
		if err == nil { deadline.Store(&end) }
		time.Sleep(sessionTimeout / 3)
	}
}

// findByGuid is "" when there is no such node. It asks until it is answered.
func findByGuid(guid string) string {
	for {
		names, _, err := conn.Children("/locks")
		for _, child := range names {
			if strings.HasPrefix(child, guid) { return "/locks/" + child }
		}
		if err == nil || err == zk.ErrNoNode { return "" }
	}
}

// queueOf is the paths of this lock's nodes, ordered by their digits. A guid and its dash are 37 characters.
func queueOf(names []string, order func(a, b string) int) (queue []string) {
	for _, child := range names {
		if strings.HasPrefix(child[min(37, len(child)):], lock+"_lock_") { queue = append(queue, "/locks/"+child) }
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
