import http from 'k6/http';
import { sleep } from 'k6';

// Without a threshold, k6 exits with code 0 even if every request fails.
// Any missed threshold gives 99, even in an outage, so do not list 99 in invalid-exits.
export const options = { thresholds: { http_req_failed: ['rate<0.01'] } };

export default function () {
  const order = { id: Math.floor(Math.random() * 1e12) };
  http.post(`${__ENV.FAULTLINE_URL}/orders`, JSON.stringify(order), { timeout: '5s' });
  sleep(0.1);
}
