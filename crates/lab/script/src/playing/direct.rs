//! The inputs of the actions that need a time.

use super::actions::{check_health, check_timer, inputs_of};
use super::selecting::{self, Sending};
use super::stage::Stage;
use crate::base::limits::ARRIVAL_MAX;
use crate::base::wording::list_with;
use crate::reading::direct::{Direct, MessageAction};
use crate::reading::messages::{self, Selection};
use crate::reading::statement::Action;
use faultline_kernel::Time;
use faultline_sim::{Condition as Health, EventKind, FlightView, Input, Override};
use serde_json::Value;

/// How many of the messages in flight an error names.
const NAMED_MESSAGES_MAX: usize = 4;

type Inputs = Result<Vec<Input<Value>>, String>;

/// Lets such an action happen now, and returns its inputs.
pub(super) fn perform(stage: &mut Stage<'_>, action: &Action) -> Inputs {
    let inputs = inputs_of(stage, action)?;
    for input in &inputs {
        let first = stage.run.log().len();
        stage.apply(input.clone())?;
        if stage.run.log().iter_from(first).any(|it| it.kind() == EventKind::NoEffect) {
            return Err(format!("this changes nothing: {}", why_idle(input)));
        }
    }
    Ok(inputs)
}

fn why_idle(input: &Input<Value>) -> &'static str {
    match *input {
        Input::Deliver { .. } => "the link of the message is cut",
        Input::Drop { .. } | Input::Duplicate { .. } | Input::Delay { .. } => {
            "a message has one duplicate at most"
        }
        Input::Fire { .. } => "the timer is not running for that node",
        Input::Members { .. } => "this protocol has no membership service",
        _ => "the run is like that already",
    }
}

pub(super) fn inputs(stage: &mut Stage<'_>, direct: &Direct) -> Inputs {
    match *direct {
        Direct::Input(ref input) => Ok(vec![input.clone()]),
        Direct::Messages(ref selection, action) => on_messages(stage, selection, action),
        Direct::Disks(time) => Ok(vec![Input::Disk { min_us: time.min.0, max_us: time.max.0 }]),
        Direct::DisksOf(ref nodes, time) => {
            let nodes = stage.nodes(nodes)?.into_iter();
            Ok(nodes.map(|node| Input::Override(Override::Disk(node, time))).collect())
        }
        Direct::RunTimers => Ok(Vec::new()),
        Direct::Arrival(ref selection, time) => arrive(stage, selection, time).map(|()| Vec::new()),
        Direct::Timer { node, timer, about, skips_wait } => {
            check_timer(stage, node, timer)?;
            Ok(vec![if skips_wait {
                stage.world().timeout_input(node, timer, about)
            } else {
                Input::Fire { node, timer: timer.to_owned(), about, skips_wait: false }
            }])
        }
        Direct::Request { ref action, client, timeout } => {
            let of_client = |input| match input {
                Input::Request { node, request, .. } => {
                    Input::Request { node, request, client, timeout }
                }
                other => other,
            };
            Ok(inputs_of(stage, action)?.into_iter().map(of_client).collect())
        }
    }
}

/// Lets late messages arrive at a time.
fn arrive(stage: &mut Stage<'_>, selection: &Selection, time: Time) -> Result<(), String> {
    if time < stage.now || time.0 > ARRIVAL_MAX.0 {
        let latest = ARRIVAL_MAX.0 / 1_000_000;
        return Err(format!("a message arrives between the time of this line and {latest} s"));
    }
    let mut released = Vec::new();
    for flight in in_flight(stage, selection)? {
        let late = stage.late.iter().find(|late| late.flight.name == flight.name);
        let late = late.ok_or("this message is not late; “delay” or “deliver” it instead")?;
        released.push((*late, time.since(stage.now)));
    }
    stage.release(&released)
}

/// The inputs that do something to the selected messages in flight.
pub(super) fn on_messages(
    stage: &mut Stage<'_>,
    selection: &Selection,
    action: MessageAction,
) -> Inputs {
    let input = |stage: &Stage<'_>, FlightView { name: message, .. }| match action {
        MessageAction::Drop => Ok(Input::Drop { message }),
        MessageAction::Duplicate => Ok(Input::Duplicate { message }),
        MessageAction::Delay(by) => Ok(Input::Delay { message, by_us: by.0 }),
        MessageAction::Deliver => {
            check_health(stage, message.to, &[Health::Up]).map(|()| Input::Deliver { message })
        }
    };
    in_flight(stage, selection)?.into_iter().map(|flight| input(stage, flight)).collect()
}

/// The selected messages, of which there is at least one.
fn in_flight(stage: &mut Stage<'_>, selection: &Selection) -> Result<Vec<FlightView>, String> {
    let (leader, mut flights) = (stage.leader(), Vec::from_iter(stage.world().flights()));
    stage.spend(flights.len() + stage.cast.names.len())?;
    flights.sort_unstable_by_key(|flight| flight.sent_by);
    let selected = selecting::select(selection, &flights, |it| Sending::of(stage, it, leader));
    let receivers = Vec::from_iter(selected.iter().map(|flight| flight.name.to));
    let Some(missing) = selecting::missing(stage, selection, &receivers) else {
        return Ok(selected);
    };
    let describe = |flight: &FlightView| {
        let (from, to) = (stage.cast.name(flight.name.from), stage.cast.name(flight.name.to));
        format!("{} from {from} to {to}", messages::name_of(stage.cast, flight.kind))
    };
    let others = match flights.len() {
        1..=NAMED_MESSAGES_MAX => {
            format!(
                "only {}",
                list_with(&Vec::from_iter(flights.iter().map(describe)), "is", "are")
            )
        }
        _ => "change the time, or remove this line".to_owned(),
    };
    Err(format!("no {missing} is in flight at this time; {others}"))
}
