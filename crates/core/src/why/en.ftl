# The labels of the sequence diagram that all protocols share.

why-crashed = crashed
why-paused = paused
why-partition = partition
why-starts = starts
why-timer = { $timer } timer
why-request = Client: { $request }
why-waiting = Client: { $request } (no answer)
why-answer = answers: { $answer }
why-violation = violates “{ $property }”
why-limit = Only { $count } of the messages are shown.
why-here = here: { $values }
