// The list of online jobs on the Migrations page.
import { Session, select } from './api.js';
import { button, byId, count, element, errorBox, number } from './widgets.js';

const PHASE_STYLES = { DONE: 'online', FAILED: 'error', CANCELED: '', PAUSED: 'warning' };

/** Creates the row of a job, which is then updated in place, so that its controls keep the focus. */
function jobRow(job) {
  const alter = action => new Session().use(control => control.run(`ALTER JOB ${job.target} ${action}`))
    .then(() => byId('job-error').replaceChildren(), error => byId('job-error').replaceChildren(errorBox(error)));
  const [phase, figures] = [element('span.badge'), element('small.muted')];
  const progress = element('progress', { 'aria-label': 'Progress' });
  const pause = button('Pause', () => alter(job.phase === 'PAUSED' ? 'RESUME' : 'PAUSE'));
  const limit = element('input', { type: 'number', min: 1, placeholder: 'no limit' });
  let edits = 0; // Not zero while the field has a value that the server has not answered.
  limit.addEventListener('input', () => edits++);
  limit.addEventListener('blur', () => { edits = 0; });
  limit.addEventListener('change', async () => {
    const sent = edits;
    // Only an empty field removes the limit. A field with other text than a number has an empty value too.
    const rate = limit.value ? Number(limit.value) : 'DEFAULT';
    if (limit.validity.valid) await alter(`SET (max_rows_per_second = ${rate})`);
    else byId('job-error').replaceChildren(errorBox(new Error('The rate limit must be a whole number of at least 1.')));
    if (edits === sent) edits = 0;
  });
  const controls = element('div.controls', pause, button('Cancel job', () => alter('CANCEL')),
    element('label.end', 'Rows per second ', limit));
  const node = element('div.job',
    element('div', element('strong', job.name), element('span.muted', ` ${job.kind.toLowerCase()} on ${job.relation}`)),
    phase, progress, figures, controls);
  return Object.assign(node, {
    update(latest) {
      job = latest;
      if (!edits) limit.value = job.max_rows_per_second;
      phase.textContent = job.phase.toLowerCase();
      phase.className = `badge ${PHASE_STYLES[job.phase] ?? 'instant'}`;
      progress.value = job.rows_done / job.rows_total || 0;
      figures.textContent = job.error ?? [`${number(job.rows_done)} of ${count(job.rows_total, 'row')}`,
        job.rows_per_second > 0 && `${number(job.rows_per_second)} per second`,
        job.wait_reason && `waits for ${job.wait_reason.toLowerCase()}`].filter(Boolean).join(', ');
      pause.textContent = job.phase === 'PAUSED' ? 'Resume' : 'Pause';
      progress.hidden = controls.hidden = job.ended !== null;
    },
  });
}

const jobRows = new Map();

export async function showJobs() {
  const jobs = await select(`
    SELECT *, format('%I.%I', table_schema, name) AS target, format('%I.%I', table_schema, table_name) AS relation
    FROM information_schema.tarn_jobs
    WHERE ended IS NULL OR id IN (SELECT id FROM information_schema.tarn_jobs ORDER BY ended DESC NULLS LAST LIMIT 4)
    ORDER BY started`);
  const keys = jobs.map(job => `${job.id} ${job.target}`);
  jobRows.forEach((row, key) => keys.includes(key) || (row.remove(), jobRows.delete(key)));
  keys.forEach((key, i) => {
    if (!jobRows.has(key)) byId('jobs').prepend(jobRows.set(key, jobRow(jobs[i])).get(key));
    jobRows.get(key).update(jobs[i]);
  });
}
