// Runs the Go listings with the real client-go. This is a test because only tests get synctest's fake clock, which
// stops during computation and reads, so minutes of an election run quickly and every timestamp is exact.
//
// The first line of input describes the election. Each request is printed, and the next line of input is the real
// server's response.
package electors

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/client-go/rest"

	carrieson "electors/carries-on"
	fenced "electors/fenced"
	published "electors/published"
)

var listings = map[string]func(context.Context, published.App) error{
	"published": published.Run, "carries-on": carrieson.Run, "fenced": fenced.Run,
}

type line = map[string]any
type micros int64

func (m micros) span() time.Duration { return time.Duration(m) * time.Microsecond }

type trouble struct {
	From, To, Takes micros
	Lost            string
}

type elector struct {
	ID                                              int
	Variant                                         string
	StartAt, TTL, RenewDeadline, Retry, Work, Takes micros
	ReleaseOnCancel                                 bool
	Troubles                                        []trouble
}

type answer struct {
	Code int
	Body string
}

var (
	election struct {
		URL, Name string
		EndsAt    micros
		Electors  []elector
		Calls     []line
	}
	began time.Time
	input = json.NewDecoder(os.Stdin)
	turn  sync.Mutex
)

func now() micros { return micros(time.Since(began).Microseconds()) }

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func tell(said line) (heard answer) {
	turn.Lock()
	defer turn.Unlock()
	if now() < election.EndsAt {
		must(json.NewEncoder(os.Stdout).Encode(said))
		must(input.Decode(&heard))
	}
	return heard
}

func (e elector) says(what string) { tell(line{"op": "says", "by": e.ID, "at": now(), "what": what}) }

func (e elector) troubleAt(at micros) trouble {
	for _, one := range e.Troubles {
		if one.From <= at && at < one.To {
			return one
		}
	}
	return trouble{Takes: e.Takes}
}

func requestOf(r *http.Request) line {
	request := line{"method": r.Method}
	if r.Method != "POST" {
		request["name"] = path.Base(r.URL.Path)
	}
	if r.Method != "GET" {
		var lease json.RawMessage
		must(json.NewDecoder(r.Body).Decode(&lease))
		request["lease"] = lease
	}
	return request
}

func sleep(ctx context.Context, span time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(span):
	}
	return ctx.Err()
}

func (e elector) RoundTrip(r *http.Request) (*http.Response, error) {
	fate := e.troubleAt(now())
	said := line{"op": "request", "by": e.ID, "at": now(), "takes": fate.Takes, "request": requestOf(r)}
	if fate.Lost != "" {
		said["lost"] = fate.Lost
	}
	// A tick may coincide with the deadline. A request that is cancelled at the instant it is sent must not go out.
	if err := sleep(r.Context(), time.Microsecond); err != nil {
		return nil, err
	}
	heard := tell(said)
	if fate.Lost == "request" || fate.Lost == "answer" {
		<-r.Context().Done()
	}
	if err := sleep(r.Context(), (fate.Takes - 1).span()); err != nil {
		return nil, err
	}
	if heard.Code == 0 {
		return nil, errors.New("connection refused")
	}
	header := http.Header{"Content-Type": {"application/json"}}
	return &http.Response{StatusCode: heard.Code, Header: header, Body: io.NopCloser(strings.NewReader(heard.Body))}, nil
}

func (e elector) run(ctx context.Context) {
	time.Sleep(e.StartAt.span())
	leads := false
	err := listings[e.Variant](ctx, published.App{
		Config:          &rest.Config{Host: election.URL, Transport: e, ContentConfig: rest.ContentConfig{ContentType: "application/json"}},
		Name:            election.Name,
		ID:              fmt.Sprintf("%08x", e.ID),
		LeaseDuration:   e.TTL.span(),
		RenewDeadline:   e.RenewDeadline.span(),
		RetryPeriod:     e.Retry.span(),
		ReleaseOnCancel: e.ReleaseOnCancel,
		Exit:            func(int) {},
		Write:           func(token ...int) { e.says(fmt.Sprint("leads ", token)) },
		Work: func(ctx context.Context) bool {
			if leads = !leads; !leads {
				sleep(ctx, e.Work.span())
				e.says("stops")
			}
			return leads
		},
	})
	if err != nil {
		e.says(err.Error())
	}
}

func TestElection(t *testing.T) {
	must(input.Decode(&election))
	synctest.Test(t, func(t *testing.T) {
		began = time.Now()
		ctx, cancel := context.WithCancel(t.Context())
		for _, e := range election.Electors {
			go e.run(ctx)
		}
		for _, call := range election.Calls {
			time.AfterFunc(micros(call["at"].(float64)).span(), func() { tell(call) })
		}
		time.Sleep(election.EndsAt.span())
		cancel()
		time.Sleep(24 * time.Hour) // Every goroutine must have ended when this returns.
	})
}
