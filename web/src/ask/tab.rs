//! The tab itself: the list of questions, the open one, and its link.

use super::draft::{Change, Draft, Missing};
use super::editor::Editor;
use super::start::has_own_start;
use super::{Props, kept, keys, question_link, share, table};
use crate::actions::focus_keeper;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::scenario_request::{Route, ScenarioRequest};
use crate::actions::user_actions::UserAction;
use crate::answer::{KeptAnswers, Pane, PaneProps};
use crate::base::words;
use crate::browser::{page_url, tab_title};
use crate::search::PANES;
use crate::state::undo_history::Step;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::playback_controls::selected_index;
use faultline_ask::{Question, Situation};
use faultline_kernel::Time;
use faultline_scenario::Scenario;
use faultline_session::{Session, saved};
use faultline_wasm::view_options::excerpt;
use gloo::events::EventListener;
use std::cell::RefCell;
use yew::prelude::*;

thread_local! {
    /// What the reader has asked about each protocol, while the tab is closed. It belongs to no
    /// run, because the reader goes on with it from the runs that its answers have opened.
    static KEPT: RefCell<Vec<Work>> = const { RefCell::new(Vec::new()) };
}

pub(super) struct AskTab {
    work: Work,
    main: NodeRef,
    _keys: EventListener,
}

/// The questions about one protocol, and what the reader has entered.
#[derive(Default)]
struct Work {
    protocol: &'static str,
    topics: Vec<Topic>,
    chosen: usize,
    draft: Option<Draft>,
    /// The last situation that a run has brought. The reader's edits stay until there is another.
    brought: Option<Situation>,
    answers: KeptAnswers,
}

/// A question in the list.
struct Topic {
    id: &'static str,
    title: String,
    subject: Subject,
}

enum Subject {
    /// Without a question, the situation is played.
    Situation(Option<Question>),
    /// With the reader's choices in the pane.
    Algorithm(&'static Pane, String),
}

pub(super) enum Msg {
    Choose(usize),
    Change(Change),
    Detail(String),
    Play(Box<Scenario>),
}

impl Component for AskTab {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let _keys = keys::keep_from_run(ctx.link().callback(Msg::Change));
        let Props { lab, came_from_run, question, .. } = ctx.props();
        let work = lab.read(|run| Work::about(run, *came_from_run || question.is_empty()));
        let mut tab = Self { work, main: NodeRef::default(), _keys };
        tab.follow_link(ctx.props());
        tab
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let Props { question, is_sharing, .. } = ctx.props();
        let is_another = *question != old.question && *question != self.work.link(true);
        if is_another {
            self.follow_link(ctx.props());
        }
        is_another || *is_sharing != old.is_sharing
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Work { topics, chosen, draft, .. } = &mut self.work;
        let Some(Topic { title, subject, .. }) = topics.get_mut(*chosen) else { return false };
        match (msg, subject, draft) {
            (Msg::Choose(index), ..) => *chosen = index,
            (Msg::Change(change), Subject::Situation(_), Some(draft)) => {
                change_and_keep(draft, change)
            }
            (Msg::Detail(new), Subject::Algorithm(_, detail), _) => *detail = new,
            (Msg::Change(_) | Msg::Detail(_), ..) => return false,
            (Msg::Play(scenario), ..) => {
                // Without a story, nothing else would tell the reader what to do.
                let has_task = scenario.steps.is_empty() && !scenario.summary.is_empty();
                let caption = words::translated(if has_task { &scenario.summary } else { &*title });
                let route =
                    Route::Detour([words::plain("page-ask-return"), caption.to_owned()].into());
                ctx.props().send.emit(UserAction::Request(ScenarioRequest::made(&scenario, route)));
            }
        }
        self.write_link(ctx.props());
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { editable, is_sharing, send, .. } = ctx.props();
        let Some(topic) = self.work.topics.get(self.work.chosen) else { return Html::default() };
        html! {
            <main class="ask" ref={&self.main} tabindex="-1" aria-label={topic.title.clone()}>
                if *editable {
                    { self.view_questions(ctx) }
                } else if topic.is_about_situation() {
                    <h2 class="ask-questions">{ &topic.title }</h2>
                }
                <div class="ask-content">{ self.view_topic(ctx, topic) }</div>
                if *is_sharing {
                    { share::view(&self.shared_fragment(ctx.props(), topic), &topic.title, send) }
                }
            </main>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        self.work.topics.get(self.work.chosen).inspect(|topic| tab_title::set(&topic.title));
        if is_first && ctx.props().came_from_run && focus_keeper::is_lost() {
            focus(self.main.cast());
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        KEPT.with_borrow_mut(|kept| {
            kept.retain(|work| work.protocol != self.work.protocol);
            kept.push(std::mem::take(&mut self.work));
        });
    }
}

impl AskTab {
    /// If the link cannot be read, the banner says why.
    fn follow_link(&mut self, props: &Props) {
        match self.work.read_link(&props.question) {
            Ok(()) => self.write_link(props),
            Err(reason) => {
                let text = words::say("page-ask-broken-link", &[("reason", reason.into())]);
                props.send.emit(UserAction::Banner(Some(text)));
            }
        }
    }

    fn write_link(&self, props: &Props) {
        let link = self.work.link(true);
        if link != props.question {
            props.send.emit(UserAction::Ask(Some(link)));
        }
    }

    /// The address has both the run and the situation, but each question needs only one of them.
    fn shared_fragment(&self, props: &Props, topic: &Topic) -> String {
        let run = if topic.is_about_situation() && !self.work.lacks_situation() {
            ["p=", self.work.protocol].concat()
        } else {
            props.lab.read(|session| saved::fragment(session.timeline()))
        };
        format!("{run}&ask={}", self.work.link(topic.is_about_situation()))
    }

    fn view_topic(&self, ctx: &Context<Self>, topic: &Topic) -> Html {
        let (Props { lab, editable, send, .. }, link) = (ctx.props().clone(), ctx.link());
        let play = link.callback(|scenario| Msg::Play(Box::new(scenario)));
        match (&topic.subject, &self.work.draft) {
            (Subject::Situation(question), Some(draft)) => html! {
                <Editor {lab} draft={draft.clone()} question={*question} {editable}
                    change={link.callback(Msg::Change)} {play} />
            },
            (Subject::Situation(_), None) => Html::default(),
            (Subject::Algorithm(pane, detail), _) => {
                let (detail, on_detail) = (detail.clone(), link.callback(Msg::Detail));
                let answers = self.work.answers.clone();
                let props = PaneProps { lab, answers, detail, on_detail, play, send };
                html! { <div key={pane.id} class="ask-pane">{ (pane.view)(props) }</div> }
            }
        }
    }

    /// The styles show the list on a wide page, and the drop-down on a narrow one.
    fn view_questions(&self, ctx: &Context<Self>) -> Html {
        let (Work { topics, chosen, .. }, link) = (&self.work, ctx.link());
        let button = |(index, topic): (usize, &Topic)| {
            html! {
                <button type="button" class="quiet-button"
                    aria-current={(index == *chosen).then_some("true")}
                    onclick={link.callback(move |_| Msg::Choose(index))}>{ &topic.title }</button>
            }
        };
        let group = |heading: &str, of_situation: bool| {
            let belongs = |(_, topic): &(usize, &Topic)| topic.is_about_situation() == of_situation;
            let buttons: Vec<_> = topics.iter().enumerate().filter(belongs).map(button).collect();
            let hidden = buttons.is_empty();
            html! { <div {hidden}><h2>{ words::plain(heading) }</h2><>{ for buttons }</></div> }
        };
        let option = |(index, topic): (usize, &Topic)| {
            html! {
                <option value={index.to_string()} selected={index == *chosen}>
                    { &topic.title }
                </option>
            }
        };
        let onchange = link.batch_callback(|event: Event| selected_index(&event).map(Msg::Choose));
        let close = words::plain("page-ask-close");
        html! {
            <nav class="ask-questions" aria-label={words::plain("page-ask-questions")}>
                { group("page-ask-about-situation", true) }
                { group("page-ask-about-algorithm", false) }
                <select aria-label={words::plain("page-ask-question")} {onchange}>
                    { for topics.iter().enumerate().map(option) }
                </select>
                <button type="button" class="quiet-button ask-close" title={close.clone()}
                    hidden={!ctx.props().came_from_run}
                    onclick={ctx.props().send.reform(|_| UserAction::Ask(None))}>
                    { icon(Icon::Close) }{ close }
                </button>
            </nav>
        }
    }
}

impl Work {
    /// What was kept about the run's protocol. The run brings its state at this moment, or else
    /// its own start, or the reason why no question can be asked about it.
    fn about(session: &Session, is_about_moment: bool) -> Self {
        let timeline = session.timeline();
        let kept = KEPT.with_borrow_mut(|kept| {
            let index = kept.iter().position(|work| work.protocol == timeline.protocol())?;
            Some(kept.swap_remove(index))
        });
        let mut work = kept.unwrap_or_else(|| Self::new(session));
        let Some(draft) = &mut work.draft else { return work };
        draft.missing = None;
        let situation = if is_about_moment && timeline.moment().time > Time::ZERO {
            Situation::from_moment(session)
        } else if has_own_start(session)
            || is_about_moment && !timeline.opened_scenario().disks.is_empty()
        {
            Situation::from_scenario(timeline.opened_scenario())
        } else if is_about_moment
            && let Err(error) = Situation::from_scenario(timeline.opened_scenario())
        {
            Err(error)
        } else {
            return work;
        };
        match situation {
            Ok(situation) if work.brought.as_ref() == Some(&situation) => {}
            Ok(situation) => draft.open(Ok(work.brought.insert(situation).clone())),
            Err(error) => draft.open(Err(Missing::Run(error.to_string()))),
        }
        work
    }

    fn new(session: &Session) -> Self {
        let protocol = session.timeline().protocol();
        let example = Situation::examples(protocol).into_iter().next();
        let draft = example.map(|example| Draft::new(example.situation));
        let mut topics = Vec::new();
        if draft.is_some() {
            topics.extend(Question::of(protocol).iter().map(|question| Topic {
                id: question.id(),
                title: question.title(protocol),
                subject: Subject::Situation(Some(*question)),
            }));
            let title = words::plain("page-ask-next");
            topics.push(Topic { id: "next", title, subject: Subject::Situation(None) });
        }
        topics.extend(PANES.iter().filter(|pane| (pane.is_offered)(session)).map(|pane| Topic {
            id: pane.id,
            title: words::plain(pane.title),
            subject: Subject::Algorithm(pane, String::new()),
        }));
        Self { protocol, topics, draft, ..Self::default() }
    }

    /// What the link does not name stays as it is.
    fn read_link(&mut self, link: &str) -> Result<(), String> {
        let (id, detail) = question_link::question(link);
        if let Some((draft, text)) = self.draft.as_mut().zip(question_link::situation(link)) {
            let read = |text: String| {
                Situation::from_link_text(self.protocol, &text).map_err(|error| error.to_string())
            };
            let situation = text.and_then(read);
            draft.open(situation.clone().or(Err(Missing::Link)));
            situation?;
        }
        if id.is_empty() {
            return Ok(());
        }
        let unknown = || words::say("page-ask-unknown", &[("question", excerpt(&id).into())]);
        self.chosen = self.topics.iter().position(|topic| topic.id == id).ok_or_else(unknown)?;
        match (&mut self.topics[self.chosen].subject, &mut self.draft) {
            (Subject::Algorithm(_, choices), _) if !detail.is_empty() => *choices = detail,
            (Subject::Situation(_), Some(draft)) => {
                let table = draft.situation.table();
                let mut places = table::cells(&table).map(|cell| cell.place);
                draft.focus = places.find(|place| question_link::cell_name(*place) == detail);
            }
            _ => {}
        }
        Ok(())
    }

    fn lacks_situation(&self) -> bool {
        self.draft.as_ref().is_some_and(|draft| draft.missing.is_some())
    }

    fn link(&self, with_situation: bool) -> String {
        let Some(topic) = self.topics.get(self.chosen) else { return String::new() };
        // A link without a question asks about its run again, and so is refused again.
        if self.lacks_situation() && topic.is_about_situation() {
            return String::new();
        }
        let draft = self.draft.as_ref().filter(|_| with_situation && !self.lacks_situation());
        let detail = match &topic.subject {
            Subject::Situation(_) => draft.and_then(|it| it.focus).map(question_link::cell_name),
            Subject::Algorithm(_, detail) => Some(detail.clone()),
        };
        let situation = draft.map(|draft| draft.situation.to_text());
        question_link::write(topic.id, &detail.unwrap_or_default(), situation.as_deref())
    }
}

/// Changes the situation. What the reader enters becomes a draft, except in someone's figure.
fn change_and_keep(draft: &mut Draft, change: Change) {
    let (before, is_pasted) = (draft.situation.clone(), matches!(change, Change::Paste(_)));
    match draft.apply(change) {
        _ if page_url::view_options().embed => {}
        Some(Step::Edit) => kept::change(&before, &draft.situation),
        Some(Step::Replacement) if is_pasted => kept::add(&draft.situation),
        Some(Step::Replacement) | None => {}
    }
}

impl Topic {
    fn is_about_situation(&self) -> bool {
        matches!(self.subject, Subject::Situation(_))
    }
}
