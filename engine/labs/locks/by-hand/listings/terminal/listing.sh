#!/usr/bin/env bash
# Somebody at a terminal, who asks one thing after another.

#@ [show]
# at a terminal: wait #@ wait
# type the next command, and read what it prints #@ ask
