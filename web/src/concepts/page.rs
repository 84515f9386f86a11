//! What a place consists of: the map, one of its regions, or the page of a concept.

use super::graph::ConceptGraph;
use super::navigation::{OpensAtTop, open_in_place};
use super::opening::{Opening, Skipped, Skipping};
use super::quotation::Quotation;
use super::region::RegionGraph;
use super::request_choice::RequestChoice;
use super::still_figure::{FigurePlace, view_figure};
use super::text::{ConceptText, PtrEqPage, view_task};
use super::whole_map::WholeMap;
use super::{HtmlAroundRun, PlaceProps, fetch};
use crate::actions::concepts_page::ConceptsPage;
use crate::actions::course_place;
use crate::actions::user_actions::{Dialog, Tool, UserAction};
use crate::base::words;
use crate::browser::{page_url, tab_title};
use crate::state::tours;
use crate::widgets::header::Header;
use crate::widgets::icons::{Icon, icon, icon_of_path};
use crate::widgets::shared_widgets::{open_playground, playground_button};
use faultline_concepts::ConceptSummary;
use faultline_concepts::page::Page;
use faultline_kernel::Time;
use std::rc::Rc;
use yew::prelude::*;

const GRAPH_ICON: &str = "M7 2h4v4H7zM2 12h4v4H2zM12 12h4v4h-4zM9 6v3M4 12V9h10v3";

/// See [`super::view`].
pub(super) fn view(props: &PlaceProps<'_>) -> HtmlAroundRun {
    let opened = super::concept(props.place).and_then(|it| Some((it, fetch::page(&it.id)?)));
    let Some((concept, page)) = opened else { return view_map(props) };
    if course_place::open().is_none() {
        tab_title::set(&concept.title);
    }
    let page = ConceptPage { props, concept, page };
    match props.place {
        place if place.is_example() => page.with_example(),
        _ if page_url::view_options().is_figure() => page.as_figure(),
        _ => page.with_graph(),
    }
}

fn view_map(props: &PlaceProps<'_>) -> HtmlAroundRun {
    let region = fetch::region(props.place);
    tab_title::set(&region.map_or_else(|| words::plain("page-map"), |it| it.title.clone()));
    let map = match region {
        Some(region) => html! { <RegionGraph key={region.id.clone()} {region} /> },
        None => html! { <WholeMap /> },
    };
    HtmlAroundRun {
        class: "with-map without-run",
        header: html! { <Header send={props.send.clone()} /> },
        above_run: html! { <><OpensAtTop place={props.place.fragment()} />{ map }</> },
        ..Default::default()
    }
}

/// The page of a concept: a column of text beside either its graph or its example.
struct ConceptPage<'a> {
    props: &'a PlaceProps<'a>,
    concept: &'static ConceptSummary,
    page: Rc<Page>,
}

impl ConceptPage<'_> {
    fn with_graph(&self) -> HtmlAroundRun {
        let (concept, send) = (self.concept, self.props.send.clone());
        let label = if self.opens_with_run() { "page-see-it-run" } else { "page-see-example" };
        let tour = self.link_to_tour();
        let class = if tour.is_some() { "button see-it" } else { "primary-button see-it" };
        let button = self.link_to(self.example(), class, icon(Icon::Play), label);
        let opens_with_run = self.opens_with_run();
        let buttons = move |skipped: Skipped| {
            let plays = opens_with_run.then_some(move |_| skipped.set(&concept.live.scenario));
            html! { <>{ tour.clone() }<div onclick={plays}>{ button.clone() }</div></> }
        };
        // The run of the concept is not open yet, so the page does not know its protocol.
        let protocol = self.protocol();
        let of_header = send.reform(move |action| match (action, protocol) {
            (UserAction::OpenPlayground, Some(protocol)) => open_playground(protocol),
            (action, _) => action,
        });
        HtmlAroundRun {
            class: "with-concept without-run",
            header: html! { <Header send={of_header} /> },
            above_run: self.view_above(html! { <ConceptGraph {concept} is_figure=false {send} /> }),
            over_run: Html::default(),
            below_run: self.view_below(buttons.into()),
        }
    }

    fn with_example(&self) -> HtmlAroundRun {
        let PlaceProps { lab, tool, send, .. } = *self.props;
        let concept = self.concept;
        let requests = (tool == Some(Tool::Request))
            .then(|| html! { <RequestChoice key={lab.number()} lab={lab.clone()} /> });
        let (opening, protocol) = (self.opening(), self.protocol());
        let after_opening = html! {
            <>
                { view_task(&concept.live.task, send) }
                // The address of a concept does not have the reader's changes.
                if lab.can_undo() {
                    <button type="button" class="to-playground"
                        onclick={send.reform(|_| UserAction::ShowDialog(Some(Dialog::Share)))}>
                        { words::plain("page-share") }
                    </button>
                }
                { playground_button(send, protocol, "to-playground", "page-playground-go") }
            </>
        };
        let first = move |skipped| {
            let opening = opening(skipped);
            html! { <><div class="opening-area">{ opening }</div>{ after_opening.clone() }</> }
        };
        HtmlAroundRun {
            class: if concept.has_run() { "with-concept" } else { "with-concept without-run" },
            header: html! { <Header send={send.clone()} /> },
            above_run: self
                .view_above(self.figure_at(FigurePlace::InsteadOfRun).unwrap_or_default()),
            over_run: requests.unwrap_or_default(),
            below_run: self.view_below(first.into()),
        }
    }

    /// Draws the opening of the concept's run, if it has one.
    fn opening(&self) -> impl Fn(Skipped) -> Html + use<> {
        let (lab, send) = (self.props.lab.clone(), self.props.send.clone());
        let (scenario, page) = (self.concept.live.scenario.as_str(), self.page.clone());
        let figure = self.figure_at(FigurePlace::BeforeRun);
        move |skipped| {
            let Some(opening) = &page.opening else { return Html::default() };
            html! {
                <Opening key={lab.number()} {scenario} {skipped}
                    moment={Time(opening.at_us)} caption={opening.caption.clone()}
                    figure={figure.clone()} lab={lab.clone()}
                    view_version={lab.view_version()} send={send.clone()} />
            }
        }
    }

    /// The graph alone, with the sentence of its centre as the caption.
    fn as_figure(&self) -> HtmlAroundRun {
        let (concept, send) = (self.concept, self.props.send.clone());
        let href = page_url::share_url(&self.props.place.fragment(), "");
        let open = words::plain("page-concept-open");
        HtmlAroundRun {
            class: "with-map without-run graph-alone",
            above_run: html! {
                <>
                    <ConceptGraph {concept} is_figure=true {send} />
                    <div class="graph-caption">
                        <h1 class="visually-hidden">{ &concept.title }</h1>
                        <p>{ &concept.sentence }</p>
                        <a class="quiet-button" {href} target="_blank" title={open.clone()}
                            aria-label={open}>{ icon(Icon::Open) }</a>
                    </div>
                </>
            },
            ..Default::default()
        }
    }

    /// The way back to the map, the title, what the concept is, and the tabs with their `picture`.
    fn view_above(&self, picture: Html) -> Html {
        let concept = self.concept;
        let region = fetch::atlas().and_then(|atlas| atlas.region_of(&concept.id));
        let graph = ConceptsPage::Concept(concept.id.clone());
        let example = if self.opens_with_run() { "page-tab-run" } else { "page-tab-example" };
        html! {
            <>
                <OpensAtTop place={self.props.place.fragment()} />
                <div class="concept-head">
                    <div class="breadcrumb">
                        <a href="#map">{ words::plain("page-map") }</a>
                        if let Some(region) = region {
                            <a href={fetch::region_link(region)}>{ &region.title }</a>
                        }
                    </div>
                    <h1>{ &concept.title }</h1>
                    <p>{ &concept.sentence }</p>
                </div>
                <div class="concept-tabs">
                    { self.link_to(graph, "quiet-button", icon_of_path(GRAPH_ICON),
                        "page-neighbours") }
                    { self.link_to(self.example(), "quiet-button", icon(Icon::Play), example) }
                </div>
                { picture }
            </>
        }
    }

    /// The text keeps its place in the document, so that what is unfolded stays so.
    fn view_below(&self, first: Callback<Skipped, Html>) -> Html {
        html! {
            <>
                <div><Skipping view={first} /></div>
                <ConceptText concept={self.concept} page={PtrEqPage(self.page.clone())}
                    quotation={Quotation::at(self.props.place, self.props.lab)}
                    figure={self.figure_at(FigurePlace::InText)} send={self.props.send.clone()} />
            </>
        }
    }

    /// A link to one of the two tabs. In a course both are the same item.
    fn link_to(&self, place: ConceptsPage, class: &'static str, icon: Html, label: &str) -> Html {
        let href = ["#", &place.fragment()].concat();
        let current = (place.is_example() == self.props.place.is_example()).then_some("true");
        let onclick = course_place::open().map(|_| open_in_place(place, self.props.send));
        html! {
            <a {class} {href} aria-current={current} {onclick}>{ icon }{ words::plain(label) }</a>
        }
    }

    /// The main button of a concept that has a tour, unless it would lead out of a course.
    fn link_to_tour(&self) -> Option<Html> {
        if course_place::open().is_some() {
            return None;
        }
        let tour = tours::of_concept(&self.concept.id)?;
        let title = [("title", words::translated(tour.title).into())];
        Some(html! {
            <a class="primary-button to-tour" href={["#", &tours::link(tour.id)].concat()}>
                { words::say("page-concept-tour", &title) }
            </a>
        })
    }

    fn protocol(&self) -> Option<&'static str> {
        self.concept.live.scenario.split('/').next().filter(|_| self.concept.has_run())
    }

    fn example(&self) -> ConceptsPage {
        ConceptsPage::Example(self.concept.id.clone())
    }

    fn figure_place(&self) -> FigurePlace {
        match &self.page.opening {
            None => FigurePlace::InsteadOfRun,
            Some(opening) if opening.caption.is_empty() => FigurePlace::BeforeRun,
            Some(_) => FigurePlace::InText,
        }
    }

    /// Whether the example begins with the run, and not with a diagram.
    fn opens_with_run(&self) -> bool {
        self.figure_place() == FigurePlace::InText
    }

    /// The diagram of the concept, if it has one that belongs at this place.
    fn figure_at(&self, place: FigurePlace) -> Option<Html> {
        let figure = fetch::atlas()?.figure(&self.concept.id)?;
        (self.figure_place() == place).then(|| view_figure(figure, &self.page.drawing, place))
    }
}
