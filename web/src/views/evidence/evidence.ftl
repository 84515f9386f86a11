# What a finding shows.
page-evidence-cycle = The cycle: each transaction must come before the next
page-evidence-calls = The transactions
page-evidence-log = The log of key { $key }
page-evidence-register = What the clients did with key { $key }
page-evidence-transaction = T{ $number }
page-evidence-edge = T{ $from } → T{ $to } ({ $kind }):
page-evidence-offset = offset
page-evidence-message = message
page-evidence-axis = earlier → later
page-evidence-who = { $status ->
    [failed] { $client } at { $node }, failed at { $time }
    [unknown] { $client } at { $node }, outcome unknown
   *[ok] { $client } at { $node }, { $time }
}
page-evidence-client = { $status ->
    [failed] { $client }, failed at { $time }
    [unknown] { $client }, outcome unknown
   *[ok] { $client }, { $time }
}
