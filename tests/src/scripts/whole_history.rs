//! A property covers the whole history: no crash, lost disk or overwrite makes it forget. Each
//! script ends with the verdict that it is about.

use super::holds;

fn has_violation(script: &str) {
    holds(&format!("{script}\nexpect a violation"));
}

#[test]
fn a_read_is_stale_even_if_its_write_shares_a_number_with_another_variable() {
    has_violation(
        "primarybackup A B C Views\n\
         set asynchronous\n\
         set local_reads\n\
         write x=1 at A\n\
         cut off A\n\
         write y=7 at A\n\
         wait until B is leader\n\
         write x=2 at B\n\
         read x at A\n\
         expect the answer is 1\n\
         expect fresh-reads is violated",
    );
}

#[test]
fn a_read_is_stale_even_if_the_newer_value_has_the_same_number() {
    has_violation(
        "primarybackup A B C Views\n\
         set asynchronous\n\
         set local_reads\n\
         cut off A\n\
         write x=1 at A\n\
         wait until B is leader\n\
         write x=2 at B\n\
         read x at A\n\
         expect the answer is 1\n\
         expect fresh-reads is violated",
    );
}

#[test]
fn a_head_that_is_cut_off_gives_a_stale_read() {
    has_violation(
        "chain A B Views\n\
         set answer_early\n\
         set dirty_reads\n\
         cut off A\n\
         write x=1 at A\n\
         wait until B is alone\n\
         write x=2 at B\n\
         read x at A\n\
         expect the answer is 1\n\
         expect fresh-reads is violated",
    );
}

#[test]
fn a_read_is_fresh_even_if_its_value_has_a_lower_number_than_a_lost_one() {
    has_violation(
        "primarybackup A B Views\n\
         set asynchronous\n\
         cut off A\n\
         write x=1 at A\n\
         write x=2 at A\n\
         crash A\n\
         wait until B is leader\n\
         write x=3 at B\n\
         read x at B\n\
         expect the answer is 3\n\
         expect fresh-reads is not violated",
    );
}

#[test]
fn a_read_is_stale_even_if_a_lost_disk_has_made_two_versions_equal() {
    has_violation(
        "leaderless A B C\n\
         write x=5 at A\n\
         crash A B\n\
         A loses its disk\n\
         B loses its disk\n\
         restart A B\n\
         cut off C\n\
         write x=2 at A\n\
         heal\n\
         cut off B\n\
         read x at C\n\
         expect the answer is 5\n\
         expect fresh-reads is violated",
    );
}

#[test]
fn a_write_without_an_answer_is_old_once_it_was_read_and_then_replaced() {
    has_violation(
        "leaderless A B C\n\
         set clock_versions\n\
         A: clock 5s ahead\n\
         write x=1 at A\n\
         \x20 Stored from B to A is lost\n\
         \x20 Stored from C to A is lost\n\
         read x at B\n\
         expect the answer is 1\n\
         write x=2 at B\n\
         read x at C\n\
         expect the answer is 1\n\
         expect fresh-reads is violated",
    );
}

#[test]
fn what_a_primary_has_confirmed_counts_after_its_crash() {
    has_violation(
        "primarybackup A B Views\n\
         set asynchronous\n\
         cut off A\n\
         write x=1 at A\n\
         crash A\n\
         wait until B is leader\n\
         write x=2 at B\n\
         expect the answer is done\n\
         expect one-primary is violated",
    );
}

#[test]
fn a_request_counts_after_every_replica_has_dropped_it_at_a_checkpoint() {
    has_violation(
        "pbft R1 R2 R3 R4 Ann Bo\n\
         set checkpoint_every = 1\n\
         write x=1 at Ann\n\
         write x=2 at Ann\n\
         crash R1 R2 R3 R4\n\
         R1 loses its disk\n\
         R2 loses its disk\n\
         R3 loses its disk\n\
         R4 loses its disk\n\
         restart R1 R2 R3 R4\n\
         write x=3 at Bo\n\
         wait 2s\n\
         expect same-order is violated",
    );
}

#[test]
fn an_outcome_counts_after_the_coordinator_has_used_its_number_again() {
    has_violation(
        "commit Agency Hotel Airline\n\
         book at Agency\n\
         \x20 commit to Hotel is lost\n\
         expect Airline is committed\n\
         crash Agency\n\
         Agency loses its disk\n\
         restart Agency\n\
         book at Agency\n\
         Agency times out\n\
         expect Hotel is aborted\n\
         expect one-outcome is violated",
    );
}

#[test]
fn the_decision_of_a_lieutenant_counts_after_his_crash() {
    has_violation(
        "byzantine General L1 L2 L3\n\
         set traitor = 1\n\
         set trust_commander\n\
         wait 1s\n\
         order attack at General\n\
         L1 times out\n\
         expect L1 retreats\n\
         crash L1\n\
         L2 times out\n\
         expect L2 attacks\n\
         expect same-order is violated",
    );
}

#[test]
fn the_decision_of_a_lieutenant_counts_after_the_next_order() {
    has_violation(
        "byzantine General L1 L2 L3\n\
         set traitor = 1\n\
         set trust_commander\n\
         wait 1s\n\
         order attack at General\n\
         L1 times out\n\
         expect L1 retreats\n\
         pause L2 L3\n\
         cut off L2\n\
         wait 200ms\n\
         order attack at General\n\
         expect L1 is undecided\n\
         resume L2\n\
         L2 times out\n\
         expect L2 attacks\n\
         expect same-order is violated",
    );
}

#[test]
fn a_general_has_stayed_in_camp_even_if_he_then_crashes() {
    has_violation(
        "generals East West\n\
         set second_wants = 1\n\
         attack at East\n\
         \x20 confirmation to West is lost\n\
         West decides\n\
         crash West\n\
         East decides\n\
         expect both-or-neither is violated",
    );
}

#[test]
fn a_general_whose_plan_is_replaced_leaves_the_other_one_alone() {
    has_violation(
        "generals East West\n\
         attack at East\n\
         East decides\n\
         expect East attacks\n\
         attack at East\n\
         expect both-or-neither is violated",
    );
}

#[test]
fn a_change_that_was_written_through_is_lost_with_the_disk_of_the_origin() {
    has_violation(
        "cache Origin E1 E2\n\
         write page 1 at E1\n\
         crash Origin\n\
         Origin loses its disk\n\
         expect changes-survive is violated",
    );
}

#[test]
fn a_payment_is_lost_with_the_disk_even_if_its_caller_is_down() {
    has_violation(
        "rpc Shop Bank\n\
         pay at Shop\n\
         Bank work times out\n\
         crash Shop Bank\n\
         Bank loses its disk\n\
         expect paid-if-answered is violated",
    );
}

#[test]
fn an_order_is_complete_even_if_the_database_has_forgotten_it() {
    has_violation(
        "shop Gateway Login Catalogue Orders Payment Database\n\
         order at Gateway\n\
         wait 1s\n\
         crash Database Payment\n\
         Database loses its disk\n\
         Payment loses its disk\n\
         expect orders-are-paid is violated",
    );
}

#[test]
fn an_event_that_only_a_subscriber_still_has_is_lost_in_its_crash() {
    has_violation(
        "pubsub Shop Broker S1\n\
         order at Shop\n\
         crash Broker\n\
         Broker loses its disk\n\
         expect no violation\n\
         crash S1\n\
         expect nothing-lost is violated",
    );
}

#[test]
fn what_a_server_has_recorded_for_a_snapshot_counts_without_its_disk() {
    has_violation(
        "globalsnapshot A B C\n\
         set ignore_order\n\
         snapshot at C\n\
         \x20 marker from C to B is delayed\n\
         \x20 marker from A to B is lost\n\
         pay 20 to B at A\n\
         crash A\n\
         A loses its disk\n\
         deliver the marker from C to B\n\
         expect no-effect-without-cause is violated",
    );
}

#[test]
fn two_versions_share_a_timestamp_even_if_a_later_one_exists() {
    has_violation(
        "antientropy A B C\n\
         C: clock 10s ahead\n\
         write a=green at C\n\
         A picks C\n\
         write a=blue at A\n\
         A picks B\n\
         crash A\n\
         A loses its disk\n\
         restart A\n\
         A picks C\n\
         write a=black at C\n\
         write a=red at A\n\
         expect one-version-per-stamp is violated",
    );
}
