// Calls of the API. Requests and responses are the JSON of the messages in holdfast.v1.

const HEADERS = { 'Holdfast-Console': '1', 'Content-Type': 'application/json' };

const UNKNOWN = 2;
const NOT_FOUND = 5;
export const PERMISSION_DENIED = 7;
const PAGE_SIZE = 1000;

// The node ends every call and stream after 20 seconds, so a longer one is lost.
const TIME_LIMIT = 25000;
const EXPORT_TIME_LIMIT = 600000;

// With these codes a change may have been made. A broken response has none.
const UNKNOWN_OUTCOME = [undefined, UNKNOWN, 4];

export const LOCAL = { consistency: 'CONSISTENCY_LOCAL' };

// A failed call: `code` as in google.rpc.Code, the rules that refused it, and the `problems` of its fields by their names.
export class ApiError extends Error {
  constructor(status) {
    super(status.message || 'The node did not answer');
    this.code = status.code;
    this.unanswered = Boolean(status.unanswered);
    this.refusals = (status.details || []).flatMap(detail => detail.refusals || []);
    this.isOfForm = Boolean(status.problems);
    this.problems =
      status.problems ||
      Object.fromEntries((status.details || []).flatMap(detail => detail.fieldViolations || []).map(({ field, description }) => [field, description]));
  }
}

// `receive` reads the body of a successful response. The time limit covers the body too, because a node can hang in the middle of it.
async function send(path, method, body, receive = response => response.json(), signal = AbortSignal.timeout(TIME_LIMIT)) {
  try {
    const response = await fetch(`/console/${path}`, { method, headers: HEADERS, body, signal });
    if (!response.ok) {
      throw new ApiError(await response.json());
    }
    return await receive(response);
  } catch (error) {
    throw error instanceof ApiError
      ? error
      : new ApiError({ code: UNKNOWN, unanswered: true, message: `The node does not answer (${error.message}). Is it running?` });
  }
}

// `method` as in `ZoneService/ListZones`; `node` is another node to read at.
export async function call(method, request, node) {
  const where = node ? `?node=${encodeURIComponent(node)}` : '';
  return send(`api/holdfast.v1.${method}${where}`, 'POST', JSON.stringify(request || {}));
}

// Has the node read a form, because the parsers and their rules are there. `name` is one of those in Forms.java.
export async function readForm(name, input = {}) {
  const result = await send(`forms/${name}`, 'POST', JSON.stringify(input));
  if (result.problems) {
    throw new ApiError({ message: Object.values(result.problems).join('; '), problems: result.problems });
  }
  return result;
}

// The zone file, as a Blob.
export const exportZone = name =>
  send('export', 'POST', JSON.stringify({ name, read: LOCAL }), response => response.blob(), AbortSignal.timeout(EXPORT_TIME_LIMIT));

// The request ids of changes whose outcome is unknown, by their content.
const unknown = new Map();

// Makes a change, with a request id and the reason that the person gave. After an unknown outcome, the same change is sent
// with the same id, so that the store makes it only once.
export async function change(method, request, reason) {
  const content = JSON.stringify([method, request, reason]);
  const requestId = unknown.get(content) || id();
  unknown.delete(content);
  try {
    return await call(method, { header: { requestId, reason, withEffect: true }, ...request });
  } catch (error) {
    if (UNKNOWN_OUTCOME.includes(error.code)) {
      unknown.set(content, requestId);
      error.mayBeMade = true;
      error.message += ' The change may have been made. Sending it again from this dialog makes it at most once.';
    }
    throw error;
  }
}

// crypto.randomUUID is missing on pages without TLS.
function id() {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');
}

// Reads the pages of a list until it has at least `most` entries of `field`. `more` is true if the list has further ones.
export async function all(method, request, field, most = Infinity) {
  const entries = [];
  let pageToken = '';
  do {
    const page = await call(method, { ...request, page: { pageSize: Math.min(most - entries.length, PAGE_SIZE), pageToken } });
    entries.push(...(page[field] || []));
    pageToken = page.nextPageToken;
  } while (pageToken && entries.length < most);
  return { entries, more: Boolean(pageToken) };
}

// The result of a read, or undefined if the store does not have what it asks for.
export const unlessMissing = read => read.catch(error => (error.code === NOT_FOUND ? undefined : Promise.reject(error)));

// The plan with this generation, or undefined if the store has none or the caller may not read it. Direct changes and
// rollbacks have a generation but no plan, and the store forgets old plans.
export async function findPlan(generation) {
  try {
    // With `waitingOnly`, the node does not go through the plan's endpoints to count them.
    return (await call('PlanService/GetPlan', { generation, waitingOnly: true, read: LOCAL })).plan;
  } catch (error) {
    if (error.code === NOT_FOUND || error.code === PERMISSION_DENIED) {
      return undefined;
    }
    throw error;
  }
}

// Receives the messages of a stream until the returned function is called. `request` is asked for the request whenever
// the stream begins or continues; `failed` gets the error of a broken stream, which is tried again.
export function stream(method, request, receive, failed) {
  const stopping = new AbortController();
  (async () => {
    while (!stopping.signal.aborted) {
      try {
        await send(
          `api/holdfast.v1.${method}`,
          'POST',
          JSON.stringify(request()),
          response => readLines(response, receive),
          AbortSignal.any([AbortSignal.timeout(TIME_LIMIT), stopping.signal]),
        );
      } catch (error) {
        if (!stopping.signal.aborted) {
          failed(error);
          await new Promise(resolve => setTimeout(resolve, 2000));
        }
      }
    }
  })();
  return () => stopping.abort();
}

async function readLines(response, receive) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const lines = (rest + part.value).split('\n');
    rest = lines.pop();
    for (const line of lines) {
      const { result, error } = JSON.parse(line);
      if (error) {
        throw new ApiError(error);
      }
      receive(result);
    }
  }
}

export const session = {
  read: () => send('session', 'GET'),
  begin: token => send('session', 'POST', token),
  end: () => send('session', 'DELETE'),
};
