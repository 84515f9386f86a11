//! Forks, payments and the attacker, one miner at a time.

use super::message::{Block, BlockId, Message, Payment};
use super::node_state::{ClientAnswer, Node, Request, Timer};
use super::{BlockTree, Blockchain, payments};
use crate::shared::test_helpers::{RecordingCx, config_with};
use alloc::vec::Vec;
use faultline_kernel::{KeyedRng, NodeId, NodeSpec, Protocol, RequestId, RngPurpose, Time};

const TO_SHOP: Payment = Payment { coin: 1, to_shop: true };

struct TestMiner {
    node: Node,
    cx: RecordingCx<Blockchain>,
}

impl TestMiner {
    fn new(me: u32, knobs: &[(&str, u64)]) -> Self {
        let config = config_with(knobs).expect("they fit together");
        let mut cx = RecordingCx::with(me, config);
        let member = NodeSpec::peer(me, "miner");
        Self { node: Blockchain::boot(&super::Disk::default(), &member, &mut cx), cx }
    }

    fn receive(&mut self, from: u32, message: Message) -> Vec<(u32, Message)> {
        self.cx.clear();
        Blockchain::on_message(&mut self.node, NodeId(from), message, &mut self.cx);
        self.sent()
    }

    fn find_block(&mut self) -> Vec<(u32, Message)> {
        self.cx.clear();
        self.cx.now = Time(self.cx.now.0 + 1);
        Blockchain::on_timer(&mut self.node, Timer::Mine, &mut self.cx);
        self.sent()
    }

    fn pay(&mut self, request: Request) {
        Blockchain::on_request(&mut self.node, RequestId(0), request, &mut self.cx);
    }

    fn sent(&self) -> Vec<(u32, Message)> {
        self.cx.sent.iter().map(|(to, message)| (to.0, message.clone())).collect()
    }
}

/// A block that another miner has found after this one.
fn block(parent: BlockId, miner: u32, payments: &[Payment]) -> Block {
    let id = BlockId { height: parent.height + 1, miner: NodeId(miner), found_at: parent.found_at };
    Block { id, parent, payments: payments.to_vec() }
}

#[test]
fn of_two_chains_the_longer_one_counts_and_of_equal_ones_the_first() {
    let mut miner = TestMiner::new(0, &[]);
    let first = block(BlockId::default(), 1, &[]);
    let rival = block(BlockId::default(), 2, &[]);
    let longer = block(rival.id, 2, &[]);
    miner.receive(1, Message::Block(first.clone()));
    miner.receive(2, Message::Block(rival));
    assert_eq!(miner.node.tip, first.id);
    miner.receive(2, Message::Block(longer.clone()));
    assert_eq!(miner.node.tip, longer.id);
}

#[test]
fn a_miner_asks_for_a_parent_that_it_lacks() {
    let mut miner = TestMiner::new(0, &[]);
    let first = block(BlockId::default(), 1, &[]);
    let second = block(first.id, 1, &[]);
    let asked = miner.receive(1, Message::Block(second.clone()));
    assert_eq!(asked, [(1, Message::AskForBlocks { last: Some(first.id) })]);
    assert_eq!(miner.node.tip, BlockId::default());
    miner.receive(1, Message::Block(first));
    assert_eq!(miner.node.tip, second.id);
}

#[test]
fn a_payment_is_confirmed_by_its_block_and_those_after_it() {
    let mut miner = TestMiner::new(0, &[("confirmations", 2)]);
    miner.pay(Request::Pay { pay: 1 });
    miner.pay(Request::Keep { keep: 1 });
    miner.find_block();
    assert_eq!(payments::confirmations(&miner.node, TO_SHOP), 1);
    assert_eq!(miner.cx.answered, []);
    miner.find_block();
    let answers = miner.cx.answered.iter().map(|(_, answer)| *answer);
    assert!(answers.eq([ClientAnswer::Confirmed, ClientAnswer::SpentElsewhere]));
}

#[test]
fn an_attacker_shows_his_chain_when_it_is_longer_and_the_shop_is_satisfied() {
    let knobs = [("miners", 2), ("confirmations", 1), ("attack", 1)];
    let mut attacker = TestMiner::new(1, &knobs);
    attacker.receive(0, Message::Payment(TO_SHOP));
    assert_eq!([attacker.find_block(), attacker.find_block()], [[], []]);
    let public = block(BlockId::default(), 0, &[TO_SHOP]);
    let shown = attacker.receive(0, Message::Block(public));
    let [(0, Message::Blocks(blocks))] = &*shown else { panic!("{shown:?}") };
    let to_himself = Payment { to_shop: false, ..TO_SHOP };
    assert_eq!(blocks[0].payments, [to_himself]);
    assert_eq!(attacker.node.tip, blocks[1].id);
}

#[test]
fn the_index_of_the_tree_agrees_with_a_walk_along_each_chain() {
    let mut rng = KeyedRng::new(1, RngPurpose::Choose, &[]);
    let (mut tree, mut ids) = (BlockTree::default(), Vec::from([BlockId::default()]));
    for found_at in (1..=120).map(Time) {
        let back = (rng.below_u32(3) as usize).min(ids.len() - 1);
        let payment = Payment { coin: rng.below_u32(60), to_shop: true };
        let mut new = block(ids[ids.len() - 1 - back], rng.below_u32(3), &[payment]);
        new.id.found_at = found_at;
        ids.push(new.id);
        tree.insert(new);
    }
    for tip in ids.iter().copied() {
        let chain: Vec<&Block> = tree.back_from(tip).collect();
        for id in &ids[1..] {
            assert_eq!(tree.is_on_chain(tip, *id), chain.iter().any(|block| block.id == *id));
        }
        for coin in 0..60 {
            let spends = chain.iter().filter(|block| block.payments[0].coin == coin);
            assert_eq!(tree.spends(tip, coin).count(), spends.count());
        }
        let own = chain.iter().filter(|block| block.id.miner == NodeId(0));
        assert_eq!(tree.count_of(NodeId(0), tip) as usize, own.count());
    }
}

#[test]
fn a_payment_of_an_abandoned_block_is_reversed_and_goes_into_the_next_one() {
    let mut miner = TestMiner::new(0, &[("confirmations", 1)]);
    miner.pay(Request::Pay { pay: 1 });
    miner.find_block();
    assert_eq!(miner.node.confirmed, [TO_SHOP]);
    let rival = block(BlockId::default(), 1, &[]);
    miner.receive(1, Message::Blocks([rival.clone(), block(rival.id, 1, &[])].into()));
    assert_eq!(miner.node.confirmed, []);
    miner.find_block();
    assert_eq!(payments::confirmations(&miner.node, TO_SHOP), 1);
}

#[test]
fn a_miner_that_is_still_fetching_a_long_chain_confirms_nothing_on_its_own() {
    let mut miner = TestMiner::new(0, &[("confirmations", 1)]);
    let far_ahead = BlockId { height: 50, ..BlockId::default() };
    miner.receive(1, Message::Block(block(far_ahead, 1, &[])));
    miner.pay(Request::Pay { pay: 1 });
    miner.find_block();
    assert_eq!(payments::confirmations(&miner.node, TO_SHOP), 1);
    assert_eq!(miner.cx.answered, []);
}
