//! The four cards of the form: the task, the programs, the limits and the runs.

use super::faults;
use super::fields::{Fields, checkbox, labelled, line, number, program, prose, remove_button};
use crate::base::words;
use faultline_foreign::Workload;
use faultline_guests::code;
use faultline_teaching::course::{AssignmentSpec, RunSpec};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The knobs that the form offers, with their labels. A file can set the others.
const KNOBS: [(&str, &str); 9] = [
    ("nodes", "page-assignment-nodes"),
    ("clients", "page-assignment-clients"),
    ("rate", "page-assignment-rate"),
    ("time_limit_ms", "page-assignment-duration"),
    ("rest_ms", "page-assignment-rest"),
    ("timeout_ms", "page-assignment-timeout"),
    ("availability_percent", "page-assignment-availability"),
    ("messages_per_operation_max", "page-assignment-messages"),
    ("fuel_millions", "page-assignment-fuel"),
];

/// The example program of an assignment's workload.
pub(super) fn example_code(spec: &AssignmentSpec) -> String {
    let starter = Workload::named(&spec.workload).ok().and_then(|it| code::starter(it).ok());
    starter.map(|scenario| scenario.program).unwrap_or_default()
}

/// Code that the teacher has changed is never replaced.
fn set_workload(spec: &mut AssignmentSpec, workload: String) {
    let has_example = spec.code == example_code(spec);
    spec.workload = workload;
    if has_example {
        spec.code = example_code(spec);
    }
}

pub(super) fn task(spec: &AssignmentSpec, fields: &Fields<AssignmentSpec>) -> Html {
    let option = |it: &Workload| {
        html! { <option selected={it.name() == spec.workload}>{ it.name() }</option> }
    };
    let chosen = |event: Event| event.target_unchecked_into::<HtmlSelectElement>().value();
    let onchange = fields.on(set_workload).reform(chosen);
    let select = html! { <select {onchange}>{ for Workload::ALL.iter().map(option) }</select> };
    Html::from_iter([
        line("page-course-title", &spec.title, &fields.on(|it, text| it.title = text)),
        labelled("page-assignment-workload", select),
        prose("page-assignment-text", &spec.text, 5, &fields.on(|it, text| it.text = text)),
        prose("page-assignment-hint", &spec.hint, 2, &fields.on(|it, text| it.hint = text)),
    ])
}

pub(super) fn programs(spec: &AssignmentSpec, fields: &Fields<AssignmentSpec>) -> Html {
    let set_solution = fields.on(|it, text| it.solution = text);
    html! {
        <div class="assignment-programs">
            { program("page-assignment-code", &spec.code, &fields.on(|it, text| it.code = text)) }
            { program("page-assignment-solution", &spec.solution, &set_solution) }
        </div>
    }
}

pub(super) fn limits(spec: &AssignmentSpec, fields: &Fields<AssignmentSpec>) -> Html {
    let field = |(knob, word): (&'static str, &str)| {
        let set = fields.on(move |it, value| _ = it.config.insert(knob.to_owned(), value));
        number(word, spec.knob(knob).unwrap_or_default(), &set)
    };
    let set_services = fields.on(|it, is_on| it.has_services = is_on);
    html! {
        <>
            <div class="assignment-limits">{ for KNOBS.map(field) }</div>
            { checkbox("page-assignment-services", spec.has_services, &set_services) }
        </>
    }
}

pub(super) fn runs(spec: &AssignmentSpec, fields: &Fields<AssignmentSpec>) -> Html {
    let disabled = spec.runs.len() >= AssignmentSpec::RUNS_MAX;
    let add = |word: &str, is_hidden: bool| {
        let onclick = fields.on(move |it, _: MouseEvent| {
            // Visible runs come first, so their numbers here are those that students see.
            let place = it.runs.partition_point(|run| is_hidden || !run.is_hidden);
            it.runs.insert(place, it.next_run(is_hidden));
        });
        html! { <button type="button" {disabled} {onclick}>{ words::plain(word) }</button> }
    };
    html! {
        <>
            <p class="secondary-text">{ words::plain("page-assignment-runs-about") }</p>
            <div class="assignment-list" tabindex="-1">
                { for spec.runs.iter().enumerate().map(|(place, it)| run(it, place, fields)) }
            </div>
            <div class="course-buttons">
                { add("page-assignment-add-visible", false) }
                { add("page-assignment-add-hidden", true) }
            </div>
        </>
    }
}

/// "Run 2", or "Run 3 (hidden)".
pub(super) fn run_name(run: &RunSpec, place: usize) -> String {
    let word = if run.is_hidden { "page-assignment-hidden-run" } else { "page-assignment-run" };
    words::say(word, &[("run", (place + 1).into())])
}

fn run(run: &RunSpec, place: usize, assignment: &Fields<AssignmentSpec>) -> Html {
    let fields = assignment.element(|it| &mut it.runs, place);
    let set_summary = fields.on(|it, text| it.summary = text);
    let set_points =
        fields.on(|it, points: u64| it.points = points.try_into().unwrap_or(usize::MAX));
    let remove = assignment.on(move |it, ()| _ = it.runs.remove(place));
    html! {
        <fieldset class={classes!(run.is_hidden.then_some("secret"))}>
            <legend>{ run_name(run, place) }</legend>
            <div class="assignment-row assignment-run">
                { line("page-assignment-summary", &run.summary, &set_summary) }
                { number("page-assignment-points", run.points as u64, &set_points) }
                { number("page-assignment-seed", run.seed, &fields.on(|it, seed| it.seed = seed)) }
                { remove_button("page-assignment-remove-run", &remove) }
            </div>
            { faults::view(run, &fields) }
            <p class="secondary-text" hidden={run.config.is_empty() && run.network.is_null()}>
                { words::plain("page-assignment-own-settings") }
            </p>
        </fieldset>
    }
}
