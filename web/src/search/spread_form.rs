//! The reader's numbers for gossip: as fields, and in the link.

use super::parts;
use crate::base::words;
use faultline_ask::spread::{Direction, Gossip};
use faultline_scenario::base::typography::group_digits;
use std::ops::RangeInclusive;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The label and the range of each number, in the order of the link.
const FIELDS: [(&str, RangeInclusive<u32>); 4] = [
    ("page-spread-nodes", Gossip::NODES),
    ("page-spread-fanout", Gossip::FANOUT),
    ("page-spread-loss", Gossip::LOSS_PERCENT),
    ("page-spread-round", Gossip::ROUND_MS),
];
/// Each direction, with its name in the link and its label.
const DIRECTIONS: [(Direction, &str, &str); 3] = [
    (Direction::Push, "push", "page-spread-push"),
    (Direction::Pull, "pull", "page-spread-pull"),
    (Direction::Both, "both", "page-spread-both"),
];

/// What the reader has entered, whether or not it is valid.
#[derive(Clone)]
pub(super) struct Form {
    numbers: [String; 4],
    /// An index into [`DIRECTIONS`].
    direction: usize,
}

impl Form {
    /// Reads a detail such as `1000.3.10.200.push`. Missing parts have their defaults.
    pub(super) fn from_detail(detail: &str) -> Self {
        let Gossip { nodes, fanout, loss_percent, round_ms, .. } = Gossip::default();
        let mut parts = detail.split_terminator('.');
        let numbers = [nodes, fanout, loss_percent, round_ms]
            .map(|default| parts.next().map_or_else(|| default.to_string(), str::to_owned));
        let name = parts.next();
        let direction = DIRECTIONS.iter().position(|(_, known, _)| name == Some(*known));
        Self { numbers, direction: direction.unwrap_or(0) }
    }

    /// The detail for the link, if all fields are valid.
    pub(super) fn detail(&self) -> Option<String> {
        let Gossip { nodes, fanout, loss_percent, round_ms, .. } = self.gossip().ok()?;
        let (_, direction, _) = DIRECTIONS[self.direction];
        Some(format!("{nodes}.{fanout}.{loss_percent}.{round_ms}.{direction}"))
    }

    /// The numbers, or what is wrong with the first invalid one.
    pub(super) fn gossip(&self) -> Result<Gossip, String> {
        Ok(Gossip {
            nodes: self.number(0)?,
            fanout: self.number(1)?,
            loss_percent: self.number(2)?,
            round_ms: self.number(3)?,
            direction: DIRECTIONS[self.direction].0,
        })
    }

    fn number(&self, index: usize) -> Result<u32, String> {
        let (label, range) = &FIELDS[index];
        let number = faultline_scenario::whole_number(&self.numbers[index]);
        let number = number.and_then(|number| u32::try_from(number).ok());
        number.filter(|number| range.contains(number)).ok_or_else(|| {
            let [min, max] = [*range.start(), *range.end()].map(|end| group_digits(end.into()));
            let field = words::plain(label);
            let arguments = [("field", field.into()), ("min", min.into()), ("max", max.into())];
            words::say("page-spread-range", &arguments)
        })
    }

    pub(super) fn view(&self, edit: &Callback<Self>) -> Html {
        let field = |index: usize| {
            let form = self.clone();
            let oninput = edit.reform(move |event: InputEvent| {
                let mut form = form.clone();
                form.numbers[index] = event.target_unchecked_into::<HtmlInputElement>().value();
                form
            });
            html! {
                <label>
                    <span>{ words::plain(FIELDS[index].0) }</span>
                    <input type="text" inputmode="numeric" autocomplete="off" {oninput}
                        value={self.numbers[index].clone()}
                        aria-invalid={self.number(index).is_err().to_string()} />
                </label>
            }
        };
        let numbers = self.numbers.clone();
        let choose = edit.reform(move |direction| Self { numbers: numbers.clone(), direction });
        let directions = DIRECTIONS.map(|(.., label)| words::plain(label)).to_vec();
        html! {
            <div class="spread-form">
                { for (0..FIELDS.len()).map(field) }
                { parts::choice("page-spread-direction", directions, self.direction, choose) }
            </div>
        }
    }
}
