#!/bin/sh
chmod +x /autograder/source/faultline
