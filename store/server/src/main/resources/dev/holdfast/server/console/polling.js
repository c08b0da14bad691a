// Repeats the reads of the open page, and tracks the age of their results.

const EVERY = 2000;

// The slowest page reads every 5 seconds, so data of this age has missed two reads.
export const OLD_AFTER = 12000;

// For each running poll, when the node last responded to it.
const respondedAt = new Map();

// When the oldest data on the page was read, in milliseconds.
export const readAt = () => Math.min(Date.now(), ...respondedAt.values());

export const isOld = () => Date.now() - readAt() > OLD_AFTER;

// Calls `read` again and again until `stop` is called; `refresh` reads without waiting. `done` gets each result, or the error as
// second argument. A view must show that error in place of its data, because an error from the node counts as a response.
export function poll(read, done, every = EVERY) {
  let busy = false;
  let again = false;
  const once = async () => {
    if (busy || document.hidden || !respondedAt.has(once)) {
      return;
    }
    busy = true;
    again = false;
    const [result, error] = await read().then(
      found => [found],
      failure => [undefined, failure],
    );
    busy = false;
    if (respondedAt.has(once)) {
      if (!error?.unanswered) {
        respondedAt.set(once, Date.now());
      }
      done(result, error);
    }
    if (again) {
      once();
    }
  };
  respondedAt.set(once, Date.now());
  const timer = setInterval(once, every);
  document.addEventListener('visibilitychange', once);
  once();
  return {
    refresh() {
      again = true;
      once();
    },
    stop() {
      respondedAt.delete(once);
      clearInterval(timer);
      document.removeEventListener('visibilitychange', once);
    },
  };
}
