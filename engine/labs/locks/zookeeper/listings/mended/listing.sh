#!/usr/bin/env bash
# ZooKeeper's lock, corrected.
# A person types these lines into zkCli.sh, with the names that it prints.

#@ [show]
# the shell knows no comments: type only what has no # before it
# GUID: from uuidgen #@ begin
create /locks #@ root
# "Node already exists" is fine
# look at the screen for "state:Expired" too #@ session-listen session-await
# "state:Disconnected" while I hold the lock? stop work #@ !stop-on-disconnect
# deadline (if I keep one): an answered question was sent + timeout #@ session-renewed
create -e -s /locks/GUID-mylock_lock_ me #@ create !guid
# it prints the name of mine, say …0000000004
# "ConnectionLoss"? ls /locks: is GUID there? Else create again #@ find !by-guid
# again:
ls /locks #@ children
# mine is the first by number? work. Not there? expired
# look at the screen for "WATCHER::" #@ listen !listen-first
get -w /locks/THEIRS-mylock_lock_0000000003 #@ look
# the one before; "Node does not exist": again
# type:NodeDeleted, at most limit #@ await
# the limit is over: give up, delete mine #@ give-up !timeout-read
# look again #@ unlisten !read-again
# the lock is mine: work, in parts #@ work
# before each write: disconnected, or past my deadline? give up #@ check
# write, with the number of mine #@ write
delete /locks/GUID-mylock_lock_0000000004 #@ delete
quit #@ close
# "state:Expired": my node is gone; stop the work #@ expired
