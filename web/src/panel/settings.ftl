# The texts of the settings. They are loaded with them.
page-settings-of = Only { $part }
page-settings-filter = Find a setting
page-settings-none = No setting has these words.
page-settings-help = Explain “{ $name }”
page-settings-protocol = Protocol
page-settings-network = Network
page-settings-bandwidth = bandwidth from now on, in kbit/s (0: unlimited)
page-settings-own-bandwidth = bandwidth from now on, in kbit/s (0: like other links)
page-settings-queue = messages that can wait at a link
page-settings-as-all = Remove these settings
page-settings-centres = Data centres
page-settings-centres-one = One
page-settings-centres-own = Custom
page-settings-centres-same = The nodes are already arranged like this.
page-settings-centres-hint = Select a node to move it, or a data centre to change the distance.
page-settings-exact = Exact values
page-settings-type = Type exact values for the sliders
page-settings-others = Clients and randomness
page-settings-new-seed = Another seed
page-settings-interventions = What happens, and when
page-settings-remove = Leave out
page-settings-breaks = violates “{ $property }”
page-settings-moved = To make this possible, “{ $name }” is now { $value }.
page-settings-removed = { $count ->
    [one] One action no longer applies, and was left out.
   *[other] { $count } actions no longer apply, and were left out.
}
page-search = Find a run that shows it
page-effect-with = Replayed with { $name }.
page-effect-without = Replayed without { $name }.
page-effect-with-value = Replayed with { $name } set to { $value }.
page-effect-quoted = “{ $name }”
page-effect-of-part = It applies only to the selected part of the network.
page-effect-unknown = This run has no such setting.
page-effect-as-all = Replayed without those network settings.
page-effect-bandwidth = Bandwidth
page-effect-unlimited = unlimited
page-effect-limited = { $kbps } kbit/s with a queue of { $length }
page-effect-from-now = { $name }: { $value } from now on.
