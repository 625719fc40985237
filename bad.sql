select (1,1) = any(select id, max(id) from t group by id), (max(id),1) < any(select id,1 from t), (max(id),1) <> all(select id,1 from t) from t
