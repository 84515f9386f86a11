//! The stage: the diagram with a button for each node, the tools and the actions for the selection.
//! It sends actions, and never knows the panels or the dialogs around it.

pub(crate) mod actions;
mod client_requests;
pub(crate) mod node_buttons;
pub(crate) mod tools;
mod tooltip;

use crate::actions::user_actions::{Selection, Tool, UserAction};
use crate::base::lab::{Command, Input, NodeId};
use crate::base::words::{self, TextArgument};
use crate::diagram::geometry::Point;
use crate::diagram::painter::{Hit, Painter};
use crate::diagram::pointer_place::pointer_place;
use crate::diagram::ring_layout::StageArea;
use crate::diagram::stroke_effect::{CLICK_MAX_PX, StrokeEffect, TAP_MAX_PX};
use crate::state::lab_handle::{LabHandle, ViewVersion};
use actions::SelectionActions;
use client_requests::Clients;
use node_buttons::NodeButtons;
use tools::Tools;
use tooltip::MarkTooltip;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement, Node, PointerEvent, ResizeObserver};
use yew::prelude::*;

/// How many characters describe a side of a partition while it is being drawn.
const SIDE_TEXT_MAX: usize = 60;

/// What the stage is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) view_version: ViewVersion,
    pub(crate) selection: Option<Selection>,
    pub(crate) tool: Option<Tool>,
    pub(crate) playing: bool,
    /// Whether nodes jump to their places instead of moving there.
    pub(crate) reduced_motion: bool,
    /// Whether the diagram is the main part of the page.
    pub(crate) is_main: bool,
    /// Whether the user can change the run.
    pub(crate) editable: bool,
    /// Rises when the user presses Escape, which cancels the stroke that is being drawn.
    pub(crate) escape_count: u32,
    pub(crate) send: Callback<UserAction>,
}

/// The stage and the stroke that is being drawn on it.
pub(crate) struct Stage {
    stage: NodeRef,
    /// The element of the diagram. The first frames were drawn into it before this component
    /// existed.
    svg: Node,
    buttons: NodeRef,
    stroke: Option<ActiveStroke>,
    /// What the stroke would do, as a text.
    effect_text: String,
    observer: Option<(ResizeObserver, Closure<dyn FnMut()>)>,
}

/// A stroke while the pointer is pressed.
struct ActiveStroke {
    pointer: i32,
    points: Vec<Point>,
    /// Whether the stroke cuts links. If not, the pointer can only click.
    cuts: bool,
}

/// What happens to the stage.
pub(crate) enum Msg {
    Down(PointerEvent),
    Move(PointerEvent),
    Up(PointerEvent),
    /// The browser uses the pointer for itself, for example to scroll.
    Cancelled(PointerEvent),
    Resized,
}

impl Component for Stage {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        Self {
            stage: NodeRef::default(),
            svg: picture_element(&ctx.props().lab, ctx.props().reduced_motion),
            buttons: NodeRef::default(),
            stroke: None,
            effect_text: String::new(),
            observer: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Down(event) => self.pointer_down(ctx, &event),
            Msg::Move(event) => self.pointer_moved(ctx, &event),
            Msg::Up(event) => self.is_drawing_pointer(&event) && self.pointer_up(ctx, &event),
            Msg::Cancelled(event) => self.is_drawing_pointer(&event) && self.cancel(ctx),
            Msg::Resized => {
                self.measure(ctx);
                ctx.props().send.emit(UserAction::Redraw);
                true
            }
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        if ctx.props().escape_count != old.escape_count {
            self.cancel(ctx);
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if !first {
            return;
        }
        let Some(buttons) = self.buttons.cast::<Element>() else { return };
        ctx.props().lab.with_painter(|painter| painter.attach_buttons(buttons));
        self.measure(ctx);
        let resized = ctx.link().callback(|()| Msg::Resized);
        let closure = Closure::<dyn FnMut()>::new(move || resized.emit(()));
        if let (Ok(observer), Some(stage)) =
            (ResizeObserver::new(closure.as_ref().unchecked_ref()), self.stage.cast::<Element>())
        {
            observer.observe(&stage);
            self.observer = Some((observer, closure));
        }
        ctx.props().send.emit(UserAction::Redraw);
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        if let Some((observer, _)) = self.observer.take() {
            observer.disconnect();
        }
        ctx.props().lab.set_painter(None);
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let link = ctx.link();
        let drawing = self.stroke.as_ref().is_some_and(|stroke| stroke.points.len() > 1);
        let class = classes!(
            "stage",
            drawing.then_some("drawing"),
            (props.tool == Some(Tool::Cut)).then_some("cut-tool-active"),
            props.tool.is_some().then_some("tool-active"),
        );
        html! {
            <div {class} role={if props.is_main { "main" } else { "region" }}
                ref={self.stage.clone()} aria-label={words::plain("page-stage")}
                onpointerdown={link.callback(Msg::Down)} onpointermove={link.callback(Msg::Move)}
                onpointerup={link.callback(Msg::Up)}
                onpointercancel={link.callback(Msg::Cancelled)}>
                { Html::VRef(self.svg.clone()) }
                <NodeButtons list={self.buttons.clone()} lab={props.lab.clone()}
                    view_version={props.view_version} selection={props.selection}
                    send={props.send.clone()} />
                <Tools lab={props.lab.clone()} view_version={props.view_version} tool={props.tool}
                    editable={props.editable} send={props.send.clone()} />
                <p class="stroke-effect" hidden={self.effect_text.is_empty()}>
                    { self.effect_text.clone() }
                </p>
                <Clients lab={props.lab.clone()} view_version={props.view_version} />
                <MarkTooltip lab={props.lab.clone()} stage={self.stage.clone()} />
                <SelectionActions lab={props.lab.clone()} view_version={props.view_version}
                    playing={props.playing} selection={props.selection} editable={props.editable}
                    send={props.send.clone()} />
            </div>
        }
    }
}

impl Stage {
    fn pointer_down(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        let on_picture = event
            .target()
            .and_then(|target| target.dyn_into::<Element>().ok())
            .is_some_and(|target| target.namespace_uri().is_some_and(|name| name.ends_with("svg")));
        let other = self.stroke.is_some() && !self.is_drawing_pointer(event);
        if !on_picture || event.button() != 0 || other {
            return false;
        }
        let cut_tool = ctx.props().tool == Some(Tool::Cut);
        let cuts = ctx.props().editable && (cut_tool || event.pointer_type() == "mouse");
        self.stroke = Some(ActiveStroke {
            pointer: event.pointer_id(),
            points: vec![self.point(event)],
            cuts,
        });
        if cuts && let Some(stage) = self.stage.cast::<Element>() {
            // Fails only if the pointer is already gone.
            let _ = stage.set_pointer_capture(event.pointer_id());
        }
        false
    }

    fn pointer_moved(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        let point = self.point(event);
        let Some(drawing) = &mut self.stroke else {
            self.hover(ctx, point, event);
            return false;
        };
        let far = drawing.points.last().is_none_or(|last| (*last - point).length() > 4.0);
        let begun = drawing.points.len() > 1 || (drawing.points[0] - point).length() > CLICK_MAX_PX;
        if drawing.pointer != event.pointer_id() || !drawing.cuts || !far || !begun {
            return false;
        }
        drawing.points.push(point);
        let points = &drawing.points;
        let effect = ctx.props().lab.with_painter(|painter| painter.preview(points));
        let effect = effect.unwrap_or(StrokeEffect::Nothing);
        self.effect_text = describe(&effect);
        true
    }

    /// Whether this pointer draws the stroke. A second finger does not end the stroke of the first.
    fn is_drawing_pointer(&self, event: &PointerEvent) -> bool {
        self.stroke.as_ref().is_some_and(|drawing| drawing.pointer == event.pointer_id())
    }

    fn pointer_up(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> bool {
        let Some(drawing) = self.stroke.take() else { return false };
        let props = ctx.props();
        if drawing.points.len() < 2 {
            // A finger that swiped across the stage has not clicked.
            let point = drawing.points[0];
            if (self.point(event) - point).length() <= TAP_MAX_PX {
                self.click(ctx, point);
            }
        } else if let Some(effect) = props.lab.with_painter(|p| p.preview(&drawing.points)) {
            match effect {
                StrokeEffect::Nothing => {}
                StrokeEffect::CutLinks(links) => props.send.emit(UserAction::DoAll(
                    links.into_iter().map(|(a, b)| cut_link(a, b)).collect(),
                )),
                StrokeEffect::Partition(sides) => {
                    let groups = sides.iter().map(|side| side.iter().map(|&n| id(n)).collect());
                    let groups: Vec<Vec<NodeId>> = groups.collect();
                    props.send.emit(UserAction::Do(Command::Intervene(Input::cut(&groups))));
                }
            }
            props.send.emit(UserAction::PickTool(None));
        }
        self.cancel(ctx)
    }

    fn cancel(&mut self, ctx: &Context<Self>) -> bool {
        self.stroke = None;
        self.effect_text.clear();
        ctx.props().lab.with_painter(|painter| painter.preview(&[]));
        true
    }

    fn click(&self, ctx: &Context<Self>, point: Point) {
        let props = ctx.props();
        let hit = props.lab.with_painter(|painter| painter.hit(point)).unwrap_or(Hit::Nothing);
        let selection = match hit {
            Hit::Message(name) => Some(Selection::Message(name)),
            Hit::Link(a, b) => Some(Selection::Link(a, b)),
            Hit::PartitionLine if props.editable => {
                props.send.emit(UserAction::Do(Command::Intervene(Input::Heal)));
                return;
            }
            Hit::PartitionLine | Hit::Nothing => None,
        };
        props.send.emit(UserAction::Select(selection));
    }

    /// Changes the mouse pointer where a click has an effect.
    fn hover(&self, ctx: &Context<Self>, point: Point, event: &PointerEvent) {
        if event.pointer_type() != "mouse" {
            return;
        }
        let hit = ctx.props().lab.with_painter(|painter| painter.hit(point));
        if let Some(stage) = self.stage.cast::<Element>() {
            let clickable = hit.is_some_and(|hit| hit != Hit::Nothing);
            crate::diagram::draw::toggle(&stage, "clickable", clickable);
            crate::diagram::draw::toggle(
                &stage,
                "over-partition-line",
                hit == Some(Hit::PartitionLine),
            );
        }
    }

    fn point(&self, event: &PointerEvent) -> Point {
        let stage = self.stage.cast::<Element>();
        stage.map_or(Point::default(), |stage| pointer_place(event, &stage))
    }

    /// Tells the painter the size of the stage.
    fn measure(&self, ctx: &Context<Self>) {
        let Some(stage) = self.stage.cast::<HtmlElement>() else { return };
        let stage_area = stage_area(&stage);
        ctx.props().lab.with_painter(|painter| painter.resize(stage_area));
    }
}

/// The element of the diagram: the one from the shell, or a new one.
fn picture_element(lab: &LabHandle, reduced_motion: bool) -> Node {
    let svg = lab.with_painter(|painter| painter.svg()).unwrap_or_else(|| {
        let svg = crate::diagram::draw::add_element(&gloo::utils::body(), "svg", "picture");
        crate::diagram::draw::set(&svg, "aria-hidden", "true");
        lab.set_painter(Some(Painter::new(&svg, reduced_motion)));
        svg
    });
    svg.into()
}

/// The size of the stage, and how much of it the tools cover.
pub(crate) fn stage_area(stage: &HtmlElement) -> StageArea {
    let width = stage.client_width() as f32;
    let height = stage.client_height() as f32;
    // The clients are at the bottom, unless there is no space: `stage-tools.css` has the same
    // limit.
    let bottom = if height < 330.0 { 0.0 } else { 34.0 };
    let (left, top) = tools_extent(stage);
    StageArea { width, height, left, top, bottom }
}

/// How much of the stage the tools cover: at the left if they are in a column, or else at the top.
fn tools_extent(stage: &HtmlElement) -> (f32, f32) {
    const MARGIN: f32 = 4.0;
    let Ok(Some(tools)) = stage.query_selector(".tools") else { return (0.0, MARGIN) };
    let (area, tools) = (stage.get_bounding_client_rect(), tools.get_bounding_client_rect());
    let magnified = area.width() / f64::from(stage.client_width().max(1));
    if tools.width() == 0.0 {
        (0.0, MARGIN)
    } else if tools.width() > tools.height() {
        (0.0, ((tools.bottom() - area.top()) / magnified) as f32 - MARGIN)
    } else {
        (((tools.right() - area.left()) / magnified) as f32 - MARGIN, MARGIN)
    }
}

/// What a stroke would do, as a text.
fn describe(stroke: &StrokeEffect) -> String {
    match stroke {
        StrokeEffect::Nothing => words::plain("page-stroke-nothing"),
        StrokeEffect::CutLinks(links) => {
            words::say("page-stroke-links", &[("count", TextArgument::from(links.len() as u64))])
        }
        StrokeEffect::Partition(sides) => {
            let names = |side: &Vec<usize>| {
                side.iter().map(|&node| id(node).to_string()).collect::<Vec<_>>().join(", ")
            };
            let names =
                sides.iter().map(names).map(|side| words::truncate_middle(side, SIDE_TEXT_MAX));
            names.collect::<Vec<_>>().join("  |  ")
        }
    }
}

fn id(index: usize) -> NodeId {
    NodeId(index as u32)
}

fn cut_link(a: usize, b: usize) -> Input {
    Input::CutLink { from: id(a), to: id(b), both: true }
}
