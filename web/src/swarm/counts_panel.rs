//! The panels of a swarm: how many nodes are in each role, and the settings.

use super::run::SwarmRun;
use super::view::role_classes;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::panel::setting_field::SettingField;
use crate::widgets::icons::{Icon, icon};
use faultline_analysis::swarm::RoleCount;
use faultline_explain::settings::SettingRow;
use faultline_scenario::base::typography::group_digits;
use yew::prelude::*;

impl SwarmRun {
    pub(super) fn view_counts(&self) -> Html {
        let nodes = self.swarm.count();
        let row = |(index, role_count): (usize, RoleCount)| {
            html! {
                <tr>
                    <th scope="row">
                        <i class={classes!("swatch", role_classes(index, &role_count))}></i>
                        { self.swarm.legend_word(&role_count) }
                    </th>
                    <td>{ group_digits(role_count.count.into()) }</td>
                    <td>{ percent(role_count.count, nodes) }</td>
                </tr>
            }
        };
        let rows = self.swarm.role_counts().into_iter().enumerate().map(row);
        html! {
            <section class="panel inspector" aria-labelledby="counts-title">
                <h2 id="counts-title">{ words::plain("page-swarm-numbers") }</h2>
                <table class="field-table role-counts">
                    <caption class="visually-hidden">{ self.swarm.clock_text() }</caption>
                    <tbody>{ for rows }</tbody>
                </table>
                <p class="traffic">{ self.swarm.traffic_text() }</p>
            </section>
        }
    }

    /// A field for each setting. A change plays the swarm from its beginning.
    pub(super) fn view_settings(&self, is_folded: bool, send: &Callback<UserAction>) -> Html {
        let change = self.change_setting.get_or_init(|| {
            self.callback(send, |run, (row, value)| vec![run.change_setting(&row, value)])
        });
        let field = |row: SettingRow| {
            let refused = self.refused.as_ref().filter(|(setting, _)| *setting == row.setting);
            let refused = refused.map(|(_, reason)| reason.clone()).unwrap_or_default();
            let title = row.name.clone();
            html! { <SettingField {row} {title} {refused} change={change.clone()} /> }
        };
        let fields: Html = self.swarm.settings().into_iter().map(field).collect();
        html! {
            <section class="panel settings">
                <details class="settings-group" open={!is_folded}>
                    <summary>
                        { words::plain("page-settings-exact") }{ icon(Icon::Chevron) }
                    </summary>
                    { fields }
                </details>
            </section>
        }
    }
}

/// A share in percent with one decimal. A small count that is not zero is shown as `< 0.1 %`.
fn percent(count: u32, total: u32) -> String {
    let total = u64::from(total.max(1));
    let rounded = (u64::from(count) * 1_000 + total / 2) / total;
    // Not all is not 100 %.
    let tenths = if u64::from(count) < total { rounded.min(999) } else { rounded };
    match (tenths, count) {
        (0, 1..) => "< 0.1 %".to_owned(),
        _ => format!("{}.{} %", tenths / 10, tenths % 10),
    }
}

#[cfg(test)]
mod tests {
    use super::percent;

    #[test]
    fn a_few_nodes_of_a_million_are_not_shown_as_zero() {
        assert_eq!(percent(0, 1_000_000), "0.0 %");
        assert_eq!(percent(7, 1_000_000), "< 0.1 %");
        assert_eq!(percent(999_999, 1_000_000), "99.9 %");
        assert_eq!(percent(9_618, 10_000), "96.2 %");
        assert_eq!(percent(1_000_000, 1_000_000), "100.0 %");
    }
}
