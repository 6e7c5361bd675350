// Somebody at a terminal, who asks one thing after another.
package listing

import (
	"fmt"
	"time"
)

// What the application brings.
var (
	orders []struct{ At time.Duration; Request string }
	ask func(request string) string
)

func run() error {
	//@ [show]
	start := time.Now()
	for _, order := range orders {
		time.Sleep(time.Until(start.Add(order.At))) //@ wait
		fmt.Println(ask(order.Request)) //@ ask
	}
	//@ [hide]
	return nil
}
