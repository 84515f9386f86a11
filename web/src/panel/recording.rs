//! What is known of a recording: its verdict, its findings, and what it lacks and cannot do.
//! Its texts come with the protocol.

use super::Props;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::{LowerView, UserAction};
use crate::base::words;
use crate::views::evidence::EvidenceFigure;
use faultline_foreign::Validity;
use faultline_guests::recording;
use faultline_kernel::Time;
use faultline_scenario::Error;
use faultline_session::Command;
use std::cell::Cell;
use yew::prelude::*;

/// A recording opens with the view that suits it. After that the reader chooses.
#[derive(Default)]
struct FirstView {
    was_shown: Cell<bool>,
}

/// The panel, in the place of the properties.
#[component]
pub(crate) fn RecordingPanel(props: &Props) -> Html {
    let epoch = props.view_version.epoch;
    let summary = use_memo(epoch, |_| props.lab.read(recording::summary));
    let diagram = use_memo(epoch, |_| props.lab.read(recording::as_diagram));
    let is_history = summary.as_ref().as_ref().is_some_and(|it| it.is_history);
    let (send, first_view) = (props.send.clone(), props.lab.memory::<FirstView>());
    use_effect_with(epoch, move |_| {
        let view = if is_history { LowerView::Clients } else { LowerView::SpaceTime };
        if !first_view.was_shown.replace(true) {
            send.emit(UserAction::ShowView(Some(view)));
        }
    });
    let Some(summary) = &*summary else { return Html::default() };
    let verdict = summary.validity.map(|validity| {
        let (class, id) = match validity {
            Validity::Valid => ("all-hold", "recording-valid"),
            Validity::Unknown => ("", "recording-undecided"),
            Validity::Invalid => ("not-valid", "recording-invalid"),
        };
        html! { <p {class}>{ words::plain(id) }</p> }
    });
    let time_scale = props.lab.read(recording::time_scale);
    let findings = summary.findings.iter().zip(&summary.evidence).enumerate();
    let findings = findings.map(|(place, ((time, text), evidence))| {
        let go_there = UserAction::Do(Command::RunTo(*time));
        let onclick = props.send.reform(move |_: MouseEvent| go_there.clone());
        let figure = evidence.clone().map(|evidence| {
            let ends: Vec<Time> = evidence.calls().iter().map(|it| Time(it.ended_us)).collect();
            let visit =
                props.send.reform(move |call: usize| UserAction::Do(Command::RunTo(ends[call])));
            html! { <EvidenceFigure {evidence} {time_scale} is_open={place == 0} {visit} /> }
        });
        html! {
            <li>
                <button type="button" class="text-button" {onclick}>{ text }</button>
                <>{ for figure }</>
            </li>
        }
    });
    let title = words::plain("recording-title");
    html! {
        <section class="panel properties recording" aria-labelledby="recording-title">
            <h2 id="recording-title">{ &title }</h2>
            <p class="secondary-text">
                { &summary.text }{ " " }{ words::plain("recording-cannot-branch") }
            </p>
            <>{ for verdict }</>
            <>{ for diagram.iter().map(|text| view_diagram(text, &props.send)) }</>
            <ul hidden={summary.findings.is_empty()}>{ for findings }</ul>
            <>{ for summary.remarks.iter().map(|remark| html! { <p>{ remark }</p> }) }</>
        </section>
    }
}

/// The button that opens a log as a diagram, or why there is none.
fn view_diagram(text: &Result<String, Error>, send: &Callback<UserAction>) -> Html {
    let request = match text {
        Ok(text) => ScenarioRequest::file(text.as_str()),
        Err(reason) => return html! { <p>{ reason.to_string() }</p> },
    };
    let onclick = send.reform(move |_| UserAction::Request(request.clone()));
    html! {
        <>
            <button type="button" {onclick}>{ words::plain("recording-as-diagram") }</button>
            <p class="secondary-text">{ words::plain("recording-as-diagram-about") }</p>
        </>
    }
}
