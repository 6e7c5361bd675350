#!/usr/bin/env bash
# ZooKeeper's lock as an article has it, with its mistakes.
# A person types these lines into zkCli.sh, with the names that it prints.

#@ [show]
# the shell knows no comments: type only what has no # before it
# zkCli has opened a session #@ begin
create /locks #@ root
# "Node already exists" is fine
create -e -s /locks/mylock_lock_ me #@ create !no-guid
# it prints the name of mine, say …0000000004
ls /locks #@ children
# mine is the first? work. Else look at the one before; gone: mine
stat -w /locks/mylock_lock_0000000003 #@ look !gone-is-mine
# then look at the screen for "WATCHER::" #@ listen !latch-too-late
# any event, or the limit #@ await !timeout-counts-as-success
# look away, and work #@ unlisten !any-event-is-mine
# the lock is mine: work, in parts #@ work
# nothing is checked before a write #@ check
# write, with the number of mine #@ write
delete /locks/mylock_lock_0000000004 #@ delete
quit #@ close
# "state:Expired": my node is gone; stop the work #@ expired
