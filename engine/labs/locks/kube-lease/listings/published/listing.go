package listing

import (
	"context"
	"log"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
)

// What the application brings. Exit is os.Exit.
type App = struct {
	Config                                    *rest.Config
	Name, ID                                  string
	LeaseDuration, RenewDeadline, RetryPeriod time.Duration
	ReleaseOnCancel                           bool
	Work                                      func(context.Context) bool
	Write                                     func(token ...int)
	Exit                                      func(int)
}

func Run(ctx context.Context, app App) error {
	//@ [show]
	newLock := func() (resourcelock.Interface, error) {
		me := resourcelock.ResourceLockConfig{Identity: app.ID} // new at each start
		return resourcelock.NewFromKubeconfig(
			"leases", "default", app.Name, me, app.Config, app.RenewDeadline)
	}
	lock, err := newLock()
	if err != nil { return err }
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	lead := func(ctx context.Context) { //@ lead
		defer cancel() //@ cancel
		for app.Work(ctx) { //@ work
			app.Write() //@ check write !lease-no-fence
		}
	}
	stopped := func() { //@ stopped
		log.Print("leader election lost")
		app.Exit(1)
	}

	elector, err := leaderelection.NewLeaderElector(leaderelection.LeaderElectionConfig{
		Lock:            lock,
		LeaseDuration:   app.LeaseDuration, // 15 s //@ judge !lease-own-clock
		RenewDeadline:   app.RenewDeadline, // 10 s //@ round retry !lease-leads-on
		RetryPeriod:     app.RetryPeriod,   // 2 s //@ pause rest
		ReleaseOnCancel: app.ReleaseOnCancel, //@ release-get release !lease-release-first
		Callbacks: leaderelection.LeaderCallbacks{
			OnStartedLeading: lead,
			OnStoppedLeading: stopped,
		},
	})
	if err != nil { return err }
	elector.Run(ctx) //@ try renew get create update !lease-conflict
	//@ [hide]
	return nil
}
