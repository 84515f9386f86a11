//! The tools above the picture, and the line that an action in it adds to the script.

use crate::actions::user_actions::{Tool, UserAction};
use crate::base::words;
use crate::stage::tools::tool_button;
use crate::state::lab_handle::LabHandle;
use crate::widgets::icons::Icon;
use faultline_explain::request_form;
use faultline_kernel::NodeId;
use faultline_lab::writing;
use faultline_scenario::{Input, script};
use faultline_session::{Session, describe};
use yew::prelude::*;

/// The largest value that a new request gets.
const VALUE_MAX: u32 = 99;

/// The protocol's first request, and *Time out*.
pub(super) fn tools(lab: &LabHandle, active: Option<Tool>, send: &Callback<UserAction>) -> Html {
    let request = lab.read(request_form::all).into_iter().next().map(|form| form.name);
    let timeout = words::plain("page-script-timeout");
    let has_timers = lab.read(|session| !session.timeline().about().timers.is_empty());
    html! {
        <div class="script-tools">
            if let Some(name) = request {
                { tool_button(Tool::Request, Icon::Pencil, name, active, send) }
            }
            if has_timers {
                { tool_button(Tool::Timeout, Icon::Timer, timeout, active, send) }
            }
        </div>
    }
}

/// The line for an input, if there is one. More can be said in a line that `is_timed`.
pub(super) fn line_of_input(
    session: &Session,
    text: &str,
    input: &Input,
    is_timed: bool,
) -> Option<String> {
    let spelled_out = match input {
        Input::Request { node, request: None, .. } => new_request(session, text, *node),
        _ if is_timed => writing::action_words(session, text, input),
        _ => None,
    };
    spelled_out.or_else(|| script::line_for(text, input))
}

/// Whether an input is about a message in flight, which is gone when its line has come to rest.
pub(super) fn needs_time(input: &Input) -> bool {
    matches!(input, Input::Drop { .. } | Input::Delay { .. } | Input::Duplicate { .. })
}

/// Fires the timer that `times out` means, or else another one that is running at the node.
pub(super) fn timeout(session: &Session, text: &str, node: NodeId) -> Option<Input> {
    let usual = script::glossary(text)?.timer;
    let timers =
        describe::node_panel(session.timeline(), node)?.actions.into_iter().filter_map(|action| {
            let is_other = Some(action.input.fired_timer()?) != usual;
            Some((is_other, action.input))
        });
    Some(timers.min_by_key(|(is_other, _)| *is_other)?.1)
}

/// The protocol's first request, spelled out so that it can be edited. If it ends in a number, that
/// is one which the script does not have yet.
fn new_request(session: &Session, text: &str, node: NodeId) -> Option<String> {
    let mut form = request_form::all(session).into_iter().next()?;
    let line =
        |form: &_| script::line_for(text, &request_form::fill_in(session, node, form).ok()?.0);
    let is_new = |line: &String| line.rfind(" at ").is_none_or(|at| !text.contains(&line[..=at]));
    let example = line(&form)?;
    let number = form.fields.iter().rposition(|field| field.text.parse::<u32>().is_ok());
    let Some(number) = number.filter(|_| !is_new(&example)) else { return Some(example) };
    let mut others = (1..=VALUE_MAX).map_while(|value| {
        form.fields[number].text = value.to_string();
        line(&form)
    });
    Some(others.find(is_new).unwrap_or(example))
}
