//! The layout of the page of a swarm.

use super::{Msg, SwarmPage, chart};
use crate::actions::user_actions::{Dialog, UserAction};
use crate::base::words;
use crate::browser::live_region::{Announcement, LiveRegion};
use crate::browser::page_url::{ShownControls, ViewOptions};
use crate::dialog::command_palette::{CommandPalette, PaletteEntry, other_pages, write_down_entry};
use crate::dialog::help::Help;
use crate::dialog::menus::{self, MenuPage, Subject};
use crate::figure;
use crate::opening::banners::opening_banner;
use crate::pages::listen::drop_file;
use crate::pages::page::{page_class, playground_class};
use crate::reader::{announcer, story::Story};
use crate::widgets::column_panel::ColumnPanel;
use crate::widgets::header::{ColumnTab, Header};
use crate::widgets::icons::{Icon, icon};
use crate::widgets::shared_widgets::{banner, start_button};
use faultline_analysis::swarm::{RoleCount, SwarmSide};
use faultline_kernel::RoleShape;
use faultline_scenario::Input;
use faultline_scenario::base::typography::group_digits;
use faultline_session::Command;
use yew::prelude::*;

/// The keyboard shortcuts of this page, with the ids of their descriptions.
const SHORTCUTS: [(&str, &str); 16] = [
    ("N / Shift N", "page-key-story"),
    ("PgDn / PgUp", "page-key-clicker"),
    ("Space / K", "page-key-play"),
    ("→ / L", "page-swarm-key-step"),
    ("← / J", "page-swarm-key-back"),
    ("Shift L", "page-swarm-key-next"),
    ("Shift J", "page-swarm-key-previous"),
    ("Home", "page-key-start"),
    ("End", "page-key-end"),
    (", / .", "page-key-speed"),
    ("← / →", "page-key-arrows"),
    ("Ctrl K", "page-key-find"),
    ("Ctrl Z", "page-key-undo"),
    ("Ctrl Shift Z", "page-key-redo"),
    ("Esc", "page-key-escape"),
    ("?", "page-key-help"),
];

/// The classes that give a role its colour. `index` tells roles of the same shape apart.
pub(super) fn role_classes(index: usize, role_count: &RoleCount) -> Classes {
    classes!(role_count.shape.map_or("down", role_shape_class), format!("role-{index}"))
}

impl SwarmPage {
    pub(super) fn view_page(&self, view_options: &ViewOptions) -> Html {
        let send = &self.common.send;
        let protocol = self.swarm.protocol();
        let run = (protocol, self.swarm.title().to_owned());
        let has_story = self.swarm.has_story();
        let editable = view_options.editable && view_options.controls == ShownControls::Full;
        if figure::is_wanted(view_options) {
            return self.view_as_figure(view_options);
        }
        let has_column = !has_story && view_options.has_playground();
        let is_alone = !has_story && !has_column;
        let column = self.common.column.with_details(is_alone);
        let class = if has_column {
            playground_class(view_options, column)
        } else {
            page_class(view_options, column, has_story)
        };
        html! {
            <div class={class + " swarm"}
                ondrop={drop_file(send)}
                ondragover={Callback::from(|event: DragEvent| event.prevent_default())}>
                <Header {run} tab={ColumnTab::of(has_story)} {editable} send={send.clone()} />
                if column.shown().is_some() && view_options.panels.has_column() {
                    <ColumnPanel {column} {is_alone} {editable} send={send.clone()}
                        notice={self.view_change(true)}
                        content={column.shown().map(|panel| self.view_panel(panel))} />
                }
                { self.view_story(view_options) }
                if has_column {
                    { self.view_column(view_options) }
                }
                { self.view_stage(editable) }
                { self.view_sentence() }
                { start_button(send, !self.waits_for_click) }
                { self.view_playback_controls(editable) }
                { self.view_live_regions() }
                <div class="overlays">{ self.view_overlays(editable) }</div>
            </div>
        }
    }

    fn view_as_figure(&self, view_options: &ViewOptions) -> Html {
        html! {
            <div class={classes!(figure::PAGE_CLASS, "swarm")}>
                { self.view_stage(false) }
                { figure::footer::of_page(self.figure_parts(), view_options) }
                { start_button(&self.common.send, !self.waits_for_click) }
                { self.view_live_regions() }
                <div class="overlays">{ self.view_overlays(view_options.has_tools()) }</div>
            </div>
        }
    }

    /// The cells, the legend and the chart.
    fn view_stage(&self, editable: bool) -> Html {
        let entry = |(index, role_count): (usize, RoleCount)| {
            html! {
                <li hidden={role_count.shape.is_none() && role_count.count == 0}>
                    <i class={classes!("swatch", role_classes(index, &role_count))}
                        data-cell={role_count.cell.to_string()}></i>
                    <span>{ self.swarm.legend_word(&role_count) }</span>
                    <b>{ group_digits(role_count.count.into()) }</b>
                </li>
            }
        };
        let role_counts = self.swarm.role_counts().into_iter().enumerate();
        let sides = self.painter.sides(&self.swarm);
        let is_split = sides.len() > 1;
        html! {
            <main class="stage" aria-label={words::plain("page-stage")}>
                { self.view_tools(editable, is_split) }
                <div class={classes!("swarm-sides", is_split.then_some("is-split"))}
                    ref={self.painter.canvases.clone()}>
                    { for sides.iter().map(view_side) }
                </div>
                <ul class="legend" ref={self.painter.legend.clone()}
                    aria-label={words::plain("page-swarm-legend")}>
                    { for role_counts.map(entry) }
                </ul>
                { chart::view(&self.swarm) }
                // A story counts in the cycles or seconds of the clock.
                if !self.swarm.has_story() {
                    { chart::view_rounds(&self.swarm) }
                }
            </main>
        }
    }

    fn view_tools(&self, editable: bool, is_split: bool) -> Html {
        const CRASH_A_QUARTER: Input = Input::CrashSome { ppm: 250_000 };
        let tool = |sign: Icon, id: &str, onclick: Callback<MouseEvent>| {
            let [name, hint] = ["page-swarm-tool-", "page-swarm-hint-"]
                .map(|prefix| words::plain(&[prefix, id].concat()));
            html! {
                <button type="button" class="tool" title={hint} {onclick}>
                    { icon(sign) }<span>{ name }</span>
                </button>
            }
        };
        let intervene = |input: Input| {
            self.common.send.reform(move |_| UserAction::Do(Command::Intervene(input.clone())))
        };
        let request = self.swarm.request_label();
        let request = request.unwrap_or_else(|| words::plain("page-swarm-tool-request"));
        // One button does both, so that it keeps the focus.
        let partition = if is_split {
            tool(Icon::Heal, "heal", intervene(Input::Heal))
        } else {
            tool(Icon::Cut, "partition", self.link.callback(|_| Msg::Split))
        };
        html! {
            <div class="tools-area" hidden={!editable}>
                <div class="tools" role="group" aria-label={words::plain("page-tools")}>
                    <button type="button" class="tool action"
                        onclick={self.link.callback(|_| Msg::Request)}>
                        { icon(Icon::Pencil) }<span>{ request }</span>
                    </button>
                    { tool(Icon::Crash, "crash", intervene(CRASH_A_QUARTER)) }
                    { partition }
                </div>
            </div>
        }
    }

    /// The latest interventions and the counts in a sentence.
    fn view_sentence(&self) -> Html {
        let interventions = self.swarm.input_sentences().join(" ");
        let text = match interventions.is_empty() {
            true => self.swarm.summary(),
            false => [interventions, self.swarm.summary()].join(" "),
        };
        html! {
            <section class="sentence-bar" aria-label={words::plain("page-sentence")}>
                <p class="sentence">{ text }</p>
            </section>
        }
    }

    fn view_story(&self, options: &ViewOptions) -> Option<Html> {
        let telling = self.swarm.telling()?;
        let explanation = || html! { <p class="going-on">{ self.view_explanation() }</p> };
        let story = Story {
            title: self.swarm.title(),
            explanation: telling.has_left().then(explanation),
            telling,
            names: Default::default(),
            details: self.common.column.shows_details(),
            offers_why: false,
            playground: options.has_playground().then_some(UserAction::OpenPlayground),
            glossary: self.glossary,
            send: &self.common.send,
        };
        Some(story.view())
    }

    fn view_live_regions(&self) -> Html {
        let swarm = &self.swarm;
        html! {
            <>
                <LiveRegion announcement={self.announcement()} />
                { announcer::view(swarm.telling().as_ref()) }
            </>
        }
    }

    /// The text for screen readers, once the slice is complete.
    fn announcement(&self) -> Option<Announcement> {
        let number = u64::from(self.epoch) << 32 | u64::from(self.swarm.slice());
        (!self.swarm.pending()).then(|| Announcement { number, text: self.swarm.summary() })
    }

    fn view_overlays(&self, editable: bool) -> Html {
        let send = &self.common.send;
        let dialog = self.common.dialog.get().map(|dialog| match dialog {
            Dialog::Share => self.view_share(),
            Dialog::Help => html! {
                <Help keys={&SHORTCUTS[..]} shortcuts={self.shortcuts} send={send.clone()}
                    manual={crate::dialog::manual::SWARMS} />
            },
            Dialog::CommandPalette => {
                let entries = Callback::from(|()| palette_entries());
                html! { <CommandPalette {entries} send={send.clone()} /> }
            }
            Dialog::Library | Dialog::Systems | Dialog::Create | Dialog::Menu => {
                let open_scenario = (self.swarm.protocol(), self.swarm.title().to_owned());
                let (subject, manual) = (Subject::Swarm, crate::dialog::manual::SWARMS);
                menus::view(dialog, MenuPage { open_scenario, subject, editable, manual, send })
            }
            Dialog::Offline => crate::dialog::offline::dialog(send.clone()),
            Dialog::Damage(_) | Dialog::Partition => Html::default(),
        });
        html! {
            <>
                { banner(send, self.common.banner.as_deref()) }
                { opening_banner(&self.common.opening, send) }
                <div class="dialog-place">{ dialog.unwrap_or_default() }</div>
            </>
        }
    }
}

/// The cells of one side below their count.
fn view_side(side: &SwarmSide) -> Html {
    html! {
        <div class={classes!("swarm-side", (side.reached == 0).then_some("is-unreached"))}>
            <p>{ &side.label }</p>
            <canvas class="cells" role="img" aria-label={side.summary.clone()}></canvas>
        </div>
    }
}

/// What the command palette finds on this page.
fn palette_entries() -> Vec<PaletteEntry> {
    let commands = [
        ("page-play", UserAction::Do(Command::Play)),
        ("page-pause", UserAction::Do(Command::Pause)),
        ("page-start", UserAction::Do(Command::Start)),
        ("page-end", UserAction::Do(Command::End)),
        ("page-share-title", UserAction::ShowDialog(Some(Dialog::Share))),
        ("page-help", UserAction::ShowDialog(Some(Dialog::Help))),
    ];
    let commands =
        commands.into_iter().map(|(word, action)| PaletteEntry::new(words::plain(word), action));
    commands.chain(write_down_entry()).chain(other_pages()).collect()
}

/// The class by which the style sheet knows the shape of a role.
fn role_shape_class(shape: RoleShape) -> &'static str {
    match shape {
        RoleShape::Plain => "plain",
        RoleShape::Crowned => "crowned",
        RoleShape::Dashed => "dashed",
        RoleShape::Square => "square",
        RoleShape::Hexagon => "hexagon",
        RoleShape::Diamond => "diamond",
        RoleShape::Filled => "filled",
    }
}
