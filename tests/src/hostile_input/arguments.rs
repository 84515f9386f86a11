//! The values of options on the command line.

use super::{PLAY_BYTES_MAX, check_mutations, mutate_texts};
use faultline_cli::{option_values, out::CliError};
use faultline_scenario::Scenario;
use faultline_session::Session;
use lexopt::Parser;

/// Options and their values, one in each line.
const ARGUMENTS: [&str; 8] = [
    "--seed\n7\n--until=1.5s\n--seeds\n1..=9\n--set\nservers=3\n--set=batch=on",
    "--until\n250ms\n--set\nelection_min_ms=100",
    "--until\n300us\n--seeds=7",
    "--seeds\n1..1000\n--values=servers=3,5,9",
    "--shard\n2/8\n--metrics\nevents,lost,elections",
    "--set=forget_vote=off\n--set\nsnapshot_every=50",
    "--values\nloss=on,off,7\n--seed=18446744073709551615",
    "--until=86400s\n--shard=1/1",
];

/// Reads one argument as the commands do; `false` when there are no more.
fn read_argument(parser: &mut Parser, scenario: &mut Scenario) -> Result<bool, CliError> {
    use lexopt::Arg::Long;
    let Some(argument) = parser.next()? else { return Ok(false) };
    match argument {
        Long("seed") => scenario.seed = option_values::number(parser, "--seed")?,
        Long("until") => scenario.until_us = Some(option_values::time(parser, "--until")?),
        Long("seeds") => assert!(!option_values::seeds(parser)?.is_empty(), "it has a first"),
        Long("shard") => {
            let (part, of) = option_values::shard(&option_values::text(parser)?)?;
            assert!((1..=of).contains(&part), "{part} of {of}");
        }
        Long("metrics") => {
            let metrics = option_values::metrics(&option_values::text(parser)?)?;
            assert!(!metrics.is_empty() && metrics.iter().all(|id| !id.is_empty()));
        }
        Long("values") => {
            let (_, values) = option_values::values(&option_values::text(parser)?)?;
            assert!(!values.is_empty(), "a knob has a value");
        }
        Long("set") => option_values::set(scenario, &option_values::text(parser)?)?,
        other => return Err(other.unexpected().into()),
    }
    Ok(true)
}

#[test]
fn hostile_values_of_the_command_line_are_read_or_refused() {
    let texts = ARGUMENTS.map(str::to_owned);
    let read = |text: &str| {
        let mut parser = Parser::from_args(text.lines());
        let mut scenario = Scenario::plain("raft", 1).expect("the protocol exists");
        loop {
            match read_argument(&mut parser, &mut scenario) {
                Ok(true) => {}
                Ok(false) => break,
                Err(CliError::BadInput(what)) => {
                    assert!(what.len() < 1_000 + 4 * text.len(), "it is a sentence");
                    return false;
                }
                Err(CliError::OutputClosed) => unreachable!("nothing is written"),
            }
        }
        match scenario.check() {
            Ok(()) => drop(Session::open(scenario).expect("what is accepted can be opened")),
            Err(error) => assert!(error.to_string().len() < 1_000 + 4 * text.len()),
        }
        true
    };
    check_mutations("arguments", 9, PLAY_BYTES_MAX, mutate_texts(&texts), read);
}
