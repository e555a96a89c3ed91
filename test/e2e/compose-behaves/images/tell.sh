#!/bin/sh
# tell URL WORD: adds a word to a server's journal, as soon as that server answers.
until wget -q -O /dev/null "$1/"; do sleep 1; done
wget -q -O /dev/null "$1/?$2"
