//! The two halves of the panel, and when they are drawn again.

use super::Props;
use super::cause_chain::CauseChain;
use super::rule::Rule;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::base::lab::Session;
use crate::base::words;
use crate::diagram::painter::lower_views::paint_shapes;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use crate::views::element_size::use_size;
use crate::widgets::shared_widgets::close_button;
use faultline_lab::picture::{Explanation, FONT_FAMILY, Point};
use faultline_lab::why::SequenceDiagram;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct PanelProps {
    pub(super) page: Props,
    pub(super) explanation: Explanation,
}

#[component]
pub(super) fn WhyPanel(PanelProps { page, explanation }: &PanelProps) -> Html {
    let Props { lab, view_version, editable, send, .. } = page;
    let (panel, surface) = (use_focus_while_open(), use_node_ref());
    let shows_list = use_state_eq(|| false);
    // While the run plays, a diagram whose messages have all ended stays as it is.
    let finished = use_mut_ref(|| None::<ViewVersion>);
    let kept = (*finished.borrow())
        .filter(|kept| kept.epoch == view_version.epoch && lab.read(Session::playing));
    let version = kept.unwrap_or(*view_version);
    let size = use_size(&surface);
    let drawn = use_memo((explanation.clone(), version, size), |(.., size)| {
        let diagram = lab.read(|session| session.sequence_diagram(explanation, *size));
        let is_finished = !diagram.messages.is_empty() && !diagram.has_messages_in_flight;
        *finished.borrow_mut() = is_finished.then_some(version);
        let event = explanation.events.first().or(diagram.events.last()).copied();
        (view_diagram(lab, &diagram), event)
    });
    let algorithm = use_memo((explanation.clone(), version), |_| {
        lab.read(|session| session.algorithm(explanation))
    });
    let (diagram, event) = (*drawn).clone();
    let causes = html! { <CauseChain lab={lab.clone()} {version} {event} send={send.clone()} /> };
    let has_toggle = algorithm.is_some() && event.is_some();
    let is_list = has_toggle && *shows_list;
    let onclick = move |_: MouseEvent| shows_list.set(!is_list);
    html! {
        <section class="lower-view why" aria-label={words::plain("page-why")} ref={panel}
            tabindex="-1">
            <div class="why-halves">
                <div class="why-half">
                    <div class="why-heading">
                        <h2 id="why-how">{ words::plain("page-why-how") }</h2>
                        <button type="button" class="why-link" hidden={!has_toggle} {onclick}
                            aria-pressed={is_list.to_string()}>
                            { words::plain("page-why-causes") }
                        </button>
                    </div>
                    <div class="why-body" role="group" aria-labelledby="why-how" tabindex="0">
                        <div class="why-surface" ref={surface}></div>
                        { if is_list { causes.clone() } else { diagram } }
                    </div>
                </div>
                if let Some(algorithm) = (*algorithm).clone() {
                    <Rule lab={lab.clone()} {algorithm} editable={*editable} send={send.clone()} />
                } else {
                    <div class="why-half">
                        <div class="why-heading"><h2>{ words::plain("page-why-causes") }</h2></div>
                        <div class="why-body">{ causes }</div>
                    </div>
                }
            </div>
            { close_button(send.reform(|_: MouseEvent| UserAction::Explain(None))) }
        </section>
    }
}

/// The focus moves to the element, and back to where it was when the element goes.
#[hook]
fn use_focus_while_open() -> NodeRef {
    let element = use_node_ref();
    use_effect_with(element.clone(), |element| {
        let focused = || gloo::utils::document().active_element();
        let (element, focused_before) = (element.clone(), focused());
        focus(element.cast());
        move || {
            if element.cast().is_some_and(|it: Element| it.contains(focused().as_deref())) {
                focus(focused_before);
            }
        }
    });
    element
}

fn view_diagram(lab: &LabHandle, diagram: &SequenceDiagram) -> Html {
    if diagram.picture.marks.is_empty() {
        return html! { <p class="secondary-text">{ words::plain("page-why-nothing") }</p> };
    }
    let names = lab.read(Session::node_names);
    let lanes: Vec<&str> = diagram.lanes.iter().map(|node| names[node.index()].as_str()).collect();
    let label = words::say("page-why-diagram", &[("nodes", lanes.join(", ").into())]);
    let Point { x, y } = diagram.picture.size;
    let [width, height] = [x, y].map(|length| (length.ceil() as u32).to_string());
    html! {
        <svg class="why-diagram" role="img" aria-label={label} {width} {height}
            font-family={FONT_FAMILY}>
            { for diagram.picture.marks.iter().map(|mark| paint_shapes(&mark.shapes)) }
        </svg>
    }
}
