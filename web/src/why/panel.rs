//! The two halves of the panel, and when they are drawn again.

use super::Props;
use super::cause_chain::CauseChain;
use super::rule::Rule;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::words;
use crate::diagram::hit_test::{mark_at, shapes_of};
use crate::diagram::painter::lower_views::{paint_selected, paint_shapes};
use crate::diagram::pointer_place::pointer_place;
use crate::stage::facts;
use crate::state::lab_handle::ViewVersion;
use crate::views::element_size::use_size;
use crate::widgets::icons::{Icon, icon};
use faultline_explain::why::{self, Algorithm, SequenceDiagram};
use faultline_picture::{Explanation, FONT_FAMILY, Point, Shape, Subject};
use faultline_session::describe;
use web_sys::Element;
use yew::prelude::*;

/// The space that stays in sight around a text of the diagram, in pixels.
const MARGIN: f32 = 8.0;
/// How far from an arrow a click still hits it.
const REACH: f32 = 16.0;

#[derive(Properties, PartialEq)]
pub(super) struct PanelProps {
    pub(super) page: Props,
    pub(super) explanation: Explanation,
}

#[component]
pub(super) fn WhyPanel(PanelProps { page, explanation }: &PanelProps) -> Html {
    let Props { lab, view_version, may, send, .. } = page;
    let (panel, surface) = (use_focus_while_open(), use_node_ref());
    let shows_list = use_state_eq(|| false);
    // While the run plays, a diagram whose messages have all ended stays as it is.
    let finished = use_mut_ref(|| None::<ViewVersion>);
    let kept = (*finished.borrow()).filter(|kept| {
        kept.epoch == view_version.epoch && lab.read(|session| session.playback().playing())
    });
    let version = kept.unwrap_or(*view_version);
    let size = use_size(&surface);
    let drawn = use_memo((explanation.clone(), version, page.selection, size), |(.., size)| {
        let diagram = lab.read(|session| why::sequence_diagram(session, explanation, *size));
        let is_finished = !diagram.messages.is_empty() && !diagram.has_messages_in_flight;
        *finished.borrow_mut() = is_finished.then_some(version);
        let event = explanation.events.first().or(diagram.events.last()).copied();
        (view_diagram(page, &diagram), event, hidden_below(&diagram, size.y))
    });
    let algorithm =
        use_memo((explanation.clone(), version, page.question), |_| rule_of(page, explanation));
    let (diagram, event, below) = (*drawn).clone();
    let causes = html! { <CauseChain lab={lab.clone()} {version} {event} send={send.clone()} /> };
    let has_toggle = algorithm.is_some() && event.is_some();
    let is_list = has_toggle && *shows_list;
    use_effect_with((surface.clone(), event, below, is_list), move |(surface, ..)| {
        // The body of a diagram scrolls from its end.
        let body = surface.get().and_then(|surface| surface.parent_element());
        body.inspect(|body| body.set_scroll_top(-below.unwrap_or(0)));
    });
    let onclick = move |_: MouseEvent| shows_list.set(!is_list);
    html! {
        <section class="why" aria-label={words::plain("page-why")} ref={panel}
            tabindex="-1">
            <button type="button" class="why-back"
                onclick={send.reform(|_: MouseEvent| UserAction::Explain(None))}>
                { icon(Icon::Chevron) }{ words::plain("page-why-close") }
            </button>
            <div class={classes!("why-halves", page.question.card.map(|_| "for-rule"))}>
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
                if let Some((algorithm, is_ahead)) = (*algorithm).clone() {
                    <Rule lab={lab.clone()} {algorithm} {is_ahead} may={*may}
                        send={send.clone()} />
                } else {
                    <div class="why-half">
                        <div class="why-heading"><h2>{ words::plain("page-why-causes") }</h2></div>
                        <div class="why-body">{ causes }</div>
                    </div>
                }
            </div>
        </section>
    }
}

/// The pseudocode, and whether its marked lines are yet to be applied.
fn rule_of(page: &Props, explanation: &Explanation) -> Option<(Algorithm, bool)> {
    page.lab.read_displayed(|session, display| {
        if let Some(subject) = page.question.card
            && session.timeline().event_count() == page.question.asked_at
            && let Some(verdict) =
                facts::card(session, display, subject).and_then(|card| card.verdict)
            && let Some(rule) = verdict.rule
        {
            return Some((rule, verdict.event.is_none()));
        }
        Some((why::algorithm_of(session, explanation)?, false))
    })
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

/// How much of a diagram has to be below a window of this height, so that the window shows the band
/// of the explained event. `None` if the end of the diagram shows that event.
fn hidden_below(diagram: &SequenceDiagram, height: f32) -> Option<i32> {
    let texts = |subject: Subject| {
        let marks = diagram.picture.marks.iter().filter(move |mark| mark.subject == subject);
        marks.flat_map(|mark| &mark.shapes).filter_map(|shape| match shape {
            Shape::Text(rect, ..) => Some(*rect),
            _ => None,
        })
    };
    let (main, end) = (texts(Subject::Pointer).next()?, diagram.picture.size.y);
    let last_lane =
        texts(Subject::InFigure(*diagram.lanes.last()?)).find(|it| it.bottom > main.top)?;
    let lowest = texts(Subject::Pointer).fold(last_lane.bottom, |low, it| low.max(it.bottom));
    let bottom = (lowest + MARGIN).min(main.top - MARGIN + height);
    (main.top < end - height).then_some((end - bottom) as i32)
}

fn view_diagram(Props { lab, selection, send, .. }: &Props, diagram: &SequenceDiagram) -> Html {
    if diagram.picture.marks.is_empty() {
        return html! { <p class="secondary-text">{ words::plain("page-why-nothing") }</p> };
    }
    let names = lab.read(|session| describe::node_names(session.timeline()));
    let lanes: Vec<&str> = diagram.lanes.iter().map(|node| names[node.index()].as_str()).collect();
    let label = words::say("page-why-diagram", &[("nodes", lanes.join(", ").into())]);
    let Point { x, y } = diagram.picture.size;
    let [width, height] = [x, y].map(|length| (length.ceil() as u32).to_string());
    let sending = selection.and_then(|it| lab.read(|session| it.sending(session)));
    let selected =
        sending.map(|it| paint_selected(shapes_of(&diagram.picture, Selection::Sent(it))));
    let mut arrows = diagram.picture.clone();
    arrows.marks.retain(|mark| mark.sent_by.is_some());
    let select = send.filter_reform(move |event: MouseEvent| {
        let svg = event.target_dyn_into::<Element>()?.closest(".why-diagram").ok()??;
        let mark = mark_at(&arrows, pointer_place(&event, &svg), REACH)?;
        Some(UserAction::Select(mark.sent_by.map(Selection::Sent)))
    });
    let onclick = move |event: MouseEvent| _ = select.emit(event);
    html! {
        <svg class="why-diagram" role="img" aria-label={label} {width} {height}
            font-family={FONT_FAMILY} {onclick}>
            { selected }
            <>{ for diagram.picture.marks.iter().map(|mark| paint_shapes(&mark.shapes)) }</>
        </svg>
    }
}
