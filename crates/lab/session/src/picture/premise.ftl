# The line that states the premise of a run. The page has these texts in a chunk.

premise-broken = Rule broken on purpose:
    .short = Broken rule:
premise-changed = Changed rule:
premise-setting = { $label }: { $value }
premise-off = off: { $label }
premise-loss = { $scope ->
    [node] { $value } % of the messages to and from { $node } are lost
    [groups] { $value } % of the messages between the groups ({ $groups }) are lost
    [link] { $value } % of the messages from { $from } to { $to } are lost
    [both] { $value } % of the messages between { $from } and { $to } are lost
   *[other] { $value } % of all messages are lost
}
    .short = { $scope ->
        [all] { $value } % lost
       *[other] { $value } % lost on some links
    }
premise-duplication = { $scope ->
    [node] { $value } % of the messages to and from { $node } arrive twice
    [groups] { $value } % of the messages between the groups ({ $groups }) arrive twice
    [link] { $value } % of the messages from { $from } to { $to } arrive twice
    [both] { $value } % of the messages between { $from } and { $to } arrive twice
   *[other] { $value } % of all messages arrive twice
}
    .short = { $scope ->
        [all] { $value } % duplicated
       *[other] { $value } % duplicated on some links
    }
premise-latency = { $scope ->
    [node] messages to and from { $node } take { $value }
    [groups] messages between the groups ({ $groups }) take { $value }
    [link] messages from { $from } to { $to } take { $value }
    [both] messages between { $from } and { $to } take { $value }
   *[other] messages take { $value }
}
premise-disk = { $scope ->
    [node] a write to the disk of { $node } takes { $value }
   *[other] a write to disk takes { $value }
}
premise-load = a request every { $value }
premise-random-load = a request every { $value } on average
