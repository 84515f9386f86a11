//! The question, the causes and the rule, and when they are drawn again.

use super::Props;
use super::cause_chain::CauseChain;
use super::rule::Rule;
use super::subject::{self, ShownRule};
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::words;
use crate::diagram::hit_test::{mark_at, shapes_of};
use crate::diagram::painter::lower_views::{paint_selected, paint_shapes};
use crate::diagram::pointer_place::pointer_place;
use crate::stage::handling::view_menu;
use crate::state::lab_handle::ViewVersion;
use crate::views::element_size::use_size;
use crate::widgets::icons::{Icon, icon};
use faultline_explain::why::{self, SequenceDiagram};
use faultline_picture::{FONT_FAMILY, Point, Shape, Subject};
use faultline_session::describe;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The space that stays in sight around a text of the diagram, in pixels.
const MARGIN: f32 = 8.0;
/// The space above the first lane of a band, for its labels and for a glimpse of the band before.
const HEADROOM: f32 = 30.0;
/// A diagram of this height is shown whole.
const WHOLE_HEIGHT_MAX: f32 = 215.0;
/// How far from an arrow a click still hits it.
const REACH: f32 = 16.0;

#[derive(Properties, PartialEq)]
pub(super) struct PanelProps {
    pub(super) page: Props,
    pub(super) subject: Rc<why::Subject>,
}

#[component]
pub(super) fn WhyPanel(PanelProps { page, subject }: &PanelProps) -> Html {
    let Props { lab, view_version, may, send, .. } = page;
    let (panel, surface, body) = (use_focus_while_open(), use_node_ref(), use_node_ref());
    let shows_list = use_state_eq(|| false);
    // While the run plays, a diagram whose messages have all ended stays as it is.
    let finished = use_mut_ref(|| None::<ViewVersion>);
    let kept = (*finished.borrow()).filter(|kept| {
        kept.epoch == view_version.epoch && lab.read(|session| session.playback().playing())
    });
    let version = kept.unwrap_or(*view_version);
    let (size, explanation) = (use_size(&surface), &subject.explanation);
    let drawn = use_memo((subject.clone(), version, page.selection, size), |(.., size)| {
        let diagram = lab.read(|session| why::sequence_diagram(session, explanation, *size));
        let has_chain = !diagram.messages.is_empty();
        *finished.borrow_mut() = (has_chain && !diagram.has_messages_in_flight).then_some(version);
        let event = explanation.events.first().or(diagram.events.last()).copied();
        (has_chain.then(|| view_diagram(page, &diagram)), event, window_on(&diagram))
    });
    let rule = use_memo((subject.clone(), version, page.question.clone()), |_| {
        subject::rule(page, subject)
    });
    let (diagram, event, Window { height, below }) = (*drawn).clone();
    let list = html! {
        <CauseChain lab={lab.clone()} {version} {event} subject={subject.clone()}
            send={send.clone()} />
    };
    let (has_chain, has_rule) = (diagram.is_some(), rule.is_some());
    let is_list = has_chain && has_rule && *shows_list;
    use_effect_with((body.clone(), event, below, height, is_list), move |(body, ..)| {
        let Some(body) = body.cast::<web_sys::HtmlElement>() else { return };
        // Fails for no such property.
        let _ = body.style().set_property("--window", &format!("{height}px"));
        // The body of a diagram scrolls from its end.
        body.set_scroll_top(-below);
    });
    use_effect_with((panel.clone(), page.question.clone()), |(panel, _)| {
        let tab = panel.get().and_then(|panel| panel.parent_element());
        tab.inspect(|tab| tab.set_scroll_top(0));
    });
    let onclick = move |_: MouseEvent| shows_list.set(!is_list);
    let causes = html! {
        <div key="causes" class="why-half why-causes" hidden={!has_chain}>
            <div class="why-surface" ref={surface}></div>
            <div class="why-body" role="group" aria-label={words::plain("page-why-how")}
                tabindex="0" ref={body}>
                { if is_list { Some(list.clone()) } else { diagram } }
            </div>
            <div class="why-footer">
                <button type="button" class="why-link" hidden={!has_rule} {onclick}
                    aria-pressed={is_list.to_string()}>
                    { words::plain("page-why-causes") }
                </button>
                { page.has_views.then(|| view_sequence_link(page)) }
            </div>
        </div>
    };
    let is_rule_first = rule.as_ref().as_ref().is_some_and(|rule| rule.is_first);
    let rule = match (*rule).clone() {
        Some(ShownRule { algorithm, is_ahead, .. }) => html! {
            <Rule key="rule" lab={lab.clone()} {algorithm} {is_ahead} may={*may}
                send={send.clone()} />
        },
        None => html! {
            <div key="list" class="why-half" hidden={event.is_none()}>
                <h3>{ words::plain("page-why-causes") }</h3>
                <div class="why-body">{ list }</div>
            </div>
        },
    };
    html! {
        <section class="why" aria-label={words::plain("page-why")} ref={panel} tabindex="-1"
            aria-describedby="why-question">
            <div class="why-question">
                <button type="button" class="why-back" aria-label={words::plain("page-why-close")}
                    title={words::plain("page-why-close")}
                    onclick={send.reform(|_: MouseEvent| UserAction::Explain(None))}>
                    { icon(Icon::Chevron) }
                </button>
                <h2 id="why-question">{ subject::question(subject) }</h2>
            </div>
            <p class="why-reason" hidden={subject.reason.is_empty()}>{ &subject.reason }</p>
            <div class="why-halves">
                { for if is_rule_first { [rule, causes] } else { [causes, rule] } }
            </div>
        </section>
    }
}

/// Shows the view *Sequence* on the stage, or the usual picture again.
fn view_sequence_link(Props { lab, lower_view, send, .. }: &Props) -> Html {
    let is_shown = view_menu::shows_sequence(lab, *lower_view);
    let (lab, send) = (lab.clone(), send.clone());
    let onclick = move |_: MouseEvent| view_menu::show_sequence(&lab, &send, !is_shown);
    html! {
        <button type="button" class="why-link" aria-pressed={is_shown.to_string()} {onclick}>
            { words::plain("page-why-sequence") }
        </button>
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

/// The part of a diagram that is in sight at first, in pixels.
#[derive(Clone, Copy)]
struct Window {
    height: i32,
    /// How much of the diagram is below it.
    below: i32,
}

/// All of a short diagram, and of a long one the band of the explained event with all its lanes.
fn window_on(diagram: &SequenceDiagram) -> Window {
    let end = diagram.picture.size.y;
    let (top, bottom) = main_band(diagram).filter(|_| end > WHOLE_HEIGHT_MAX).unwrap_or((0.0, end));
    let (top, bottom) = (top.max(0.0), bottom.min(end));
    Window { height: (bottom - top).ceil() as i32 + 1, below: (end - bottom) as i32 }
}

/// The top and the bottom of the band with the explained event, or else of the last band.
fn main_band(diagram: &SequenceDiagram) -> Option<(f32, f32)> {
    let texts = |subject: Subject| {
        let marks = diagram.picture.marks.iter().filter(move |mark| mark.subject == subject);
        marks.flat_map(|mark| &mark.shapes).filter_map(|shape| match shape {
            Shape::Text(rect, ..) => Some(*rect),
            _ => None,
        })
    };
    let lane = |node: Option<&_>| node.copied().map(Subject::InFigure).into_iter().flat_map(texts);
    let (first, last) = (diagram.lanes.first(), diagram.lanes.last());
    let main = texts(Subject::Pointer).next();
    let after_main = main.and_then(|main| lane(last).find(|name| name.bottom > main.top));
    let last_lane = after_main.or_else(|| lane(last).last())?;
    let first_lane = lane(first).filter(|name| name.top <= last_lane.top).last()?;
    let top = main.map_or(f32::MAX, |main| main.top - MARGIN).min(first_lane.top - HEADROOM);
    let bottom = texts(Subject::Pointer).fold(last_lane.bottom, |low, it| low.max(it.bottom));
    let is_last = lane(last).all(|name| name.top <= last_lane.top);
    Some((top, if is_last { diagram.picture.size.y } else { bottom + MARGIN }))
}

fn view_diagram(Props { lab, selection, send, .. }: &Props, diagram: &SequenceDiagram) -> Html {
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
