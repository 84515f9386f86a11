//! `cargo xtask nightly serve` and `cargo xtask nightly trunk`: each starts its server for
//! development, and tries its page in Chromium. The tests are in `tests/page/development/`.

use crate::{browser, setup, shell, test_counts};
use anyhow::Result;

/// Whether all tests of this server pass.
pub(crate) fn passes(server: &str) -> Result<bool> {
    setup::install_for_page()?;
    if server == "trunk" {
        setup::install_for_trunk()?;
    }
    let mut node = shell::command("node");
    let file = format!("tests/page/development/{server}.test.mjs");
    node.args(["--test", "--test-reporter=tap", &file]);
    node.env("CHROMIUM", browser::find_or_install()?);
    let count = test_counts::run_and_count(&mut node, test_counts::parse_tap_summary)?;
    println!("{}", count.summary());
    Ok(count.failed == 0)
}
