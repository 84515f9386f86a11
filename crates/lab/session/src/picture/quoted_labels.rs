//! The labels of a run in the fixed wording that targets of the form `PART:TEXT` quote.

use crate::run::scenario_run::ScenarioRun;
use faultline_kernel::Value;
use faultline_picture::Argument;
use faultline_scenario::scenario::migrations::former_wordings::if_reworded;
use faultline_scenario::words::{self, TextArgument};

/// A message as it was released; without an id, its arguments as a list.
pub(super) fn say(
    play: &ScenarioRun,
    id: &str,
    arguments: &[(&'static str, Argument)],
) -> Option<String> {
    words::in_english(|| say_former(play, id, arguments))
}

fn say_former(
    play: &ScenarioRun,
    id: &str,
    arguments: &[(&'static str, Argument)],
) -> Option<String> {
    let arguments: Vec<_> =
        arguments.iter().map(|(name, it)| (*name, argument(play, it))).collect();
    if id.is_empty() {
        let parts: Vec<&str> = arguments.iter().map(|(_, argument)| argument.shown()).collect();
        return (!parts.is_empty()).then(|| parts.join(", "));
    }
    if_reworded(play.protocol.about.id, id, &arguments)
        .or_else(|| words::say_if_known(&[id], &arguments))
}

fn argument(play: &ScenarioRun, argument: &Argument) -> TextArgument {
    let protocol = play.protocol.about.id;
    match argument {
        Argument::Text(text) => text.as_str().into(),
        Argument::Value(Value::Node(node)) => play.names().node_in_english(*node),
        Argument::Value(value) => {
            let today = play.names().argument(protocol, *value);
            let Value::Word(word) = value else { return today };
            match if_reworded(protocol, &[protocol, "word", word].join("-"), &[]) {
                Some(former) => today.shown_as(former),
                None => today,
            }
        }
    }
}
