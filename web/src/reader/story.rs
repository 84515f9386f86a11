//! A story in the guide: its title and progress, the reader, and the ways out of it.

use super::{Button, Layout, Reader, position};
use crate::actions::course_place;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::{Topic, UserAction};
use crate::base::node_names::NodeNames;
use crate::base::words;
use crate::base::writing_direction::direction_of;
use crate::browser::chunk::chunk;
use faultline_scenario::link::library_link;
use faultline_session::Command;
use faultline_session::captions::{ReaderState, Telling};
use yew::prelude::*;

/// The story of a run or a swarm.
pub(crate) struct Story<'a> {
    pub(crate) title: &'a str,
    pub(crate) telling: Telling,
    /// What is going on, once the reader has changed the run.
    pub(crate) explanation: Option<Html>,
    pub(crate) names: NodeNames,
    pub(crate) offers_why: bool,
    /// What *Playground* does, if it is offered.
    pub(crate) playground: Option<UserAction>,
    /// Whether the words of the text can be explained.
    pub(crate) glossary: bool,
    pub(crate) send: &'a Callback<UserAction>,
}

/// The function of the chunk. The first screen and playgrounds need none of the reader.
pub(crate) struct StoryChunk {
    pub(crate) view: fn(Story<'_>) -> Html,
}

static STORY: StoryChunk = StoryChunk { view: |story| story.view() };

chunk!(story_reader, crate::reader::story::STORY, crate::reader::story::StoryChunk);

impl Story<'_> {
    pub(crate) fn view(self) -> Html {
        let (onward, next_title) = self.onward();
        let around_caption = [Html::default(), self.view_why_button()];
        let around_buttons = [self.view_ways_out(next_title), Html::default()];
        let Self { title, telling, explanation, names, glossary, send, .. } = self;
        let class = classes!(
            "story",
            telling.task.is_some().then_some("has-task"),
            telling.is_at_end.then_some("is-at-end")
        );
        let position = position("page-story-progress", &telling);
        let (told, count) = (telling.story.steps.len(), telling.story.moments.len());
        // The summary may tell of later events. It is in sight only while there is no caption yet.
        let summary_class = (telling.has_begun || telling.playing).then_some("visually-hidden");
        let summary = telling.story.summary.clone();
        html! {
            <section {class} aria-label={words::plain("page-story")}>
                <header class="story-head">
                    <h2 dir={direction_of(title)} aria-hidden={title.is_empty().then_some("true")}>
                        { words::translated(title) }
                    </h2>
                    <p class={summary_class}>{ summary }</p>
                </header>
                <progress class="story-progress" max={count.to_string()} value={told.to_string()}
                    title={position.clone()} aria-label={position}></progress>
                <Reader layout={Layout::Story} {telling} {explanation} {names} {glossary} {onward}
                    {around_caption} {around_buttons} send={send.clone()} />
            </section>
        }
    }

    /// The button that leads to what follows in the course or the library, and the title of that.
    fn onward(&self) -> (Button, Option<String>) {
        let (id, [link, title]) = match (course_place::next(), &self.telling.story.next) {
            (Some(item), _) => ("page-course-go-on", item),
            (None, Some(row)) => {
                ("page-story-next", [library_link(row.protocol, row.id), row.title.clone()])
            }
            (None, None) if self.telling.has_left() => {
                let back = UserAction::Do(Command::ReturnToStory);
                return (Button::new("page-story-return", back), None);
            }
            (None, None) => {
                return (Button::new("page-start", UserAction::Do(Command::ReadAgain)), None);
            }
        };
        (Button::new(id, UserAction::Request(ScenarioRequest::link(link))), Some(title))
    }

    fn view_ways_out(&self, next_title: Option<String>) -> Html {
        let Telling { is_at_end, state, .. } = self.telling;
        let say = |title: &str| words::say("page-story-next-title", &[("title", title.into())]);
        let button = |id: &str, action: UserAction| {
            let onclick = self.send.reform(move |_: MouseEvent| action.clone());
            html! {
                <button type="button" class="text-button" {onclick}>{ words::plain(id) }</button>
            }
        };
        let is_changed = state == ReaderState::Changed;
        html! { <>
            if let (true, Some(title)) = (is_at_end, next_title) {
                <p class="next-story">{ say(words::translated(&title)) }</p>
            }
            <div class="story-ways" hidden={!is_at_end && !is_changed}>
                { self.playground.clone().map(|action| button("page-playground", action)) }
            </div>
        </> }
    }

    /// The first step only sets the scene, a question is the reader's to think about, and the
    /// explanation has a *Why?* of its own.
    fn view_why_button(&self) -> Html {
        let is_offered = self.offers_why
            && self.explanation.is_none()
            && self.telling.step() > 0
            && self.telling.state != ReaderState::Asks;
        why_button(is_offered, self.send)
    }
}

/// *Why?* at the end of a caption.
pub(crate) fn why_button(is_offered: bool, send: &Callback<UserAction>) -> Html {
    html! {
        <button type="button" class="story-why explain-button" hidden={!is_offered}
            onclick={send.reform(|_: MouseEvent| UserAction::ExplainTopic(Topic::Step))}>
            { words::plain("page-why") }
        </button>
    }
}
