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

/// The space that stays in sight above and below the subject of the diagram, in pixels.
const MARGIN: f64 = 24.0;
/// How far from an arrow a click still hits it.
const REACH: f32 = 16.0;
/// What scrolls when the halves are stacked.
const SCROLLING: &str = ".tab-panel, .stage-area > .why";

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
        (has_chain.then(|| view_diagram(page, &diagram)), event, subject_height(&diagram))
    });
    let rule = use_memo((subject.clone(), version, page.question.clone()), |_| {
        subject::rule(page, subject)
    });
    let (diagram, event, height) = (*drawn).clone();
    let list = html! {
        <CauseChain lab={lab.clone()} {version} {event} subject={subject.clone()}
            send={send.clone()} />
    };
    let (has_chain, has_rule) = (diagram.is_some(), rule.is_some());
    let is_list = has_chain && has_rule && *shows_list;
    // Side by side, each half scrolls by itself.
    use_effect_with((body.clone(), height, is_list), |(body, height, _)| {
        body.cast().inspect(|body| scroll_to_subject(body, *height));
    });
    // In a column, a reader who steps through the run stays with the part that they are reading.
    use_effect_with((panel.clone(), page.question.clone(), size.x, is_list), move |(panel, ..)| {
        let scrolling = panel.cast().and_then(|it: Element| it.closest(SCROLLING).ok()?);
        scrolling.inspect(|scrolling| scroll_to_subject(scrolling, height));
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
                <h2 id="why-question">{ subject::question(subject) }</h2>
                <button type="button" class="why-close" aria-label={words::plain("page-why-close")}
                    title={words::plain("page-why-close")}
                    onclick={send.reform(|_: MouseEvent| UserAction::Explain(None))}>
                    { icon(Icon::Close) }
                </button>
            </div>
            <p class="why-reason" hidden={subject.reason.is_empty()}>{ &subject.reason }</p>
            <div class="why-halves">
                { for if is_rule_first { [rule, causes] } else { [causes, rule] } }
            </div>
        </section>
    }
}

/// Shows the view *Sequence* on the stage, where the causes are marked, or the usual picture again.
fn view_sequence_link(Props { lab, lower_view, send, .. }: &Props) -> Html {
    let is_shown = view_menu::shows_sequence(lab, *lower_view);
    let (lab, send) = (lab.clone(), send.clone());
    let onclick = move |_: MouseEvent| view_menu::show_sequence(&lab, &send, !is_shown);
    html! {
        <>
            <button type="button" class="why-link" aria-pressed={is_shown.to_string()} {onclick}>
                { words::plain("page-why-sequence") }
            </button>
            <span class="visually-hidden" aria-live="polite">
                { is_shown.then(|| words::plain("page-why-marked")) }
            </span>
        </>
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

/// How far down the diagram the explained event is, or else the end of the latest message.
fn subject_height(diagram: &SequenceDiagram) -> Option<f32> {
    let marks = &diagram.picture.marks;
    let main = marks.iter().filter(|mark| mark.subject == Subject::Pointer);
    let label = main.flat_map(|mark| &mark.shapes).find_map(|shape| match shape {
        Shape::Text(rect, ..) => Some(rect.top.midpoint(rect.bottom)),
        _ => None,
    });
    let ends = marks.iter().filter_map(|mark| match mark.shapes.first()? {
        Shape::Path(points, _) => Some((mark.sent_by?, points.last()?.y)),
        _ => None,
    });
    label.or_else(|| Some(ends.max_by_key(|(sending, _)| *sending)?.1))
}

/// Scrolls to the top, or if the subject is out of sight from there, until that is in the middle.
fn scroll_to_subject(scrolling: &Element, height: Option<f32>) {
    scrolling.set_scroll_top(0);
    let find =
        |selector| Some(scrolling.query_selector(selector).ok()??.get_bounding_client_rect());
    let Some((diagram, height)) = find(".why-diagram").zip(height) else { return };
    let (seen, subject) = (scrolling.get_bounding_client_rect(), diagram.top() + f64::from(height));
    if subject + MARGIN > seen.bottom() {
        let covered = find(".why-question").map_or(0.0, |question| question.height());
        let place = (seen.height() / 2.0).max(covered + MARGIN);
        scrolling.set_scroll_top((subject - seen.top() - place) as i32);
    }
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
