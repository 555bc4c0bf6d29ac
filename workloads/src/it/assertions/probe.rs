use antithesis_sdk::{antithesis_init, assert_always, assert_reachable, assert_unreachable};
use serde_json::json;
use std::{env, fs, thread, time::Duration};

extern "C" {
    fn raise(signal: i32) -> i32;
}

fn check(holds: bool) {
    assert_always!(holds, "rust", &json!({"order": 43}));
}

fn main() {
    antithesis_init();
    check(true);
    println!("started");
    while fs::remove_file("/tmp/crash").is_err() {
        thread::sleep(Duration::from_millis(50));
    }
    check(env::var("BROKEN").unwrap() != "yes");
    unsafe { raise(9) };
    assert_reachable!("after the kill", &json!({}));
    assert_unreachable!("still alive", &json!({}));
}
