/** What stands beside the cluster comes right after it; together, so that the logs are there when a phone turns to them. */
import { later } from '../../components/loading/Deferred.tsx';

const load = () => Promise.all([import('../../views/timeline/Timeline.tsx'), import('../../views/logs/Logs.tsx')]);

export const Timeline = later(async () => (await load())[0].Timeline);
export const Logs = later(async () => (await load())[1].Logs);
